FROM localhost/probe:1 AS wanted
ARG GIVEN
WORKDIR /built
COPY word .
RUN echo "$GIVEN" >given && mv /seeded/word /seeded/renamed
ENV REPLACED=build
USER app

FROM wanted
ENV REPLACED=unwanted
