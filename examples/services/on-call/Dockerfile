FROM golang:1.27 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -o server

FROM debian:trixie-slim
WORKDIR /app
COPY --from=build /src/server .
CMD ["./server"]
