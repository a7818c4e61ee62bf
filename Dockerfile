# An image with harness, raftnode and chaosproxy. docs/guides/install.md says how to run it.

# The Go version must be at least that of go.mod.
ARG GO_IMAGE=golang:1.26
# The programs need no library. Your test commands run in this image, so choose one that has what they need.
ARG BASE_IMAGE=debian:stable-slim

FROM ${GO_IMAGE} AS build
WORKDIR /src
COPY . .
# What packaging/version prints, for --version.
ARG VERSION=
RUN CGO_ENABLED=0 go build -ldflags "-X 'whitewater/internal/base/version.stamp=${VERSION}'" -o /out/ ./cmd/harness ./cmd/raftnode ./cmd/chaosproxy

FROM ${BASE_IMAGE}
# To pull images, the harness needs certificates, which small base images lack.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/whitewater.pem
COPY --from=build /out/ /usr/local/bin/
# Mount a named volume here to keep unpacked images between runs.
ENV WHITEWATER_CACHE=/cache
VOLUME /cache
WORKDIR /work
ENTRYPOINT []
CMD ["harness", "--help"]
