"""The web application that combines all routes and services, on one machine or several.

Read `application` first: it creates the application, and `serving` runs it with uvicorn. `several_servers` shares it
among servers on PostgreSQL, and `shared_database_server` runs one of them.
"""
