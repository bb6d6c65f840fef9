# Orbital Raft with the compiled engine and the editor. See docs/operators/several-servers.md#containers.
ARG PYTHON=3.14

FROM python:${PYTHON}-slim AS build
RUN apt-get update && apt-get install --yes --no-install-recommends gcc libc6-dev
WORKDIR /source
COPY . .
# Only the development lock has the extras and the compiler. As a constraint, it pins them and installs nothing else.
RUN pip install "$(grep --only-matching '^uv==[^ ]*' requirements-dev.lock)" \
    && python -m venv --without-pip /opt/orbital-raft \
    && ORBITAL_COMPILE=1 uv pip install --python /opt/orbital-raft --compile-bytecode \
        --constraint requirements-dev.lock --build-constraint requirements-dev.lock ".[postgres,dask]"
RUN /opt/orbital-raft/bin/orbital-raft site /opt/orbital-raft/site

FROM python:${PYTHON}-slim
RUN useradd --uid 10001 --user-group --no-create-home orbital \
    && install --directory --owner orbital --group orbital --mode 700 /data
COPY --from=build /opt/orbital-raft /opt/orbital-raft
ENV PATH=/opt/orbital-raft/bin:$PATH ORBITAL_HOST=0.0.0.0 ORBITAL_PORT=8000 ORBITAL_DATA_DIR=/data \
    ORBITAL_SITE_DIR=/opt/orbital-raft/site
USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 8000
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s \
    CMD ["python", "-c", "import os, urllib.request as r; r.build_opener(r.ProxyHandler({})).open('http://127.0.0.1:%s/readyz' % os.environ['ORBITAL_PORT'])"]
ENTRYPOINT ["orbital-raft"]
CMD ["serve", "--no-open"]
