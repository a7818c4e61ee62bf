# The services of ../compose.yaml with published ports, for the tests in this folder.
# They need pytest and psql, and the program that ../compose.yaml says how to build. Then, in this folder:
#   API_FLAGS=--book-twice harness test compose.yaml lost.yaml --suite pytest
name: orders

services:
  db:
    extends: {file: ../compose.yaml, service: db}
    ports: ["127.0.0.1:15432:5432"]
  migrate:
    extends: {file: ../compose.yaml, service: migrate}
  api:
    extends: {file: ../compose.yaml, service: api}
    ports: ["127.0.0.1:8080:8080"]
  worker:
    extends: {file: ../compose.yaml, service: worker}

volumes:
  db:
