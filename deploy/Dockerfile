# From the root of the repository: docker build -f deploy/Dockerfile -t dsys .
FROM node:26-slim AS package
WORKDIR /dsys
COPY . .
RUN npm ci --no-audit --no-fund && npm pack --silent --pack-destination /tmp

FROM node:26-slim
COPY --from=package /tmp/dsys-*.tgz /tmp/
RUN npm install --global --no-audit --no-fund /tmp/dsys-*.tgz bullmq@6 ioredis@6 && rm /tmp/dsys-*.tgz
USER node
WORKDIR /work
ENTRYPOINT ["dsys"]
