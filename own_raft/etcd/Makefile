# etcd's library as the servers. Debian has what it needs: apt-get install golang-go golang-etcd-server-dev
GOPATH ?= /usr/share/gocode
FILES = raft.go main.go protocol.go

etcd-raft: $(FILES)
	GO111MODULE=off GOPATH=$(GOPATH) go build -o $@ $(FILES)
