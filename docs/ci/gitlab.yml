# For .gitlab-ci.yml. Set the CI/CD variable KCHAOS_IMAGE to the container image of a kchaos release.
# The nodes can be reached only on the machine of the Docker daemon, so kchaos runs in a container there.
kafka-outages:
  image: docker:29
  services: ["docker:29-dind"]
  variables:
    DOCKER_HOST: tcp://docker:2376
    DOCKER_TLS_CERTDIR: /certs
    DOCKER_TLS_VERIFY: "1"
    DOCKER_CERT_PATH: /certs/client
    # Your services may log secrets. To upload their logs, delete this variable and `exclude` below.
    KCHAOS_SERVICE_LOGS: "no"
  timeout: 45 minutes
  script:
    # The Compose file gets the job's variables, except those that describe the job's own container.
    - |
      kchaos() {
        awk 'BEGIN { for (name in ENVIRON) print name }' |
          grep -vxE 'PATH|HOME|HOSTNAME|TMPDIR|XDG_.*|DOCKER_(HOST|CONTEXT|CONFIG|TLS.*|CERT_PATH)' |
          docker run --rm --env-file /dev/stdin --network host -v /var/run/docker.sock:/var/run/docker.sock \
            -v "$PWD:$PWD" -w "$PWD" "${KCHAOS_IMAGE:?set it to the container image of kchaos}" "$@"
      }
    - |
      kchaos run node-failures --retry 2 -o runs/kchaos
  artifacts:
    when: always
    expire_in: 4 weeks
    paths: [runs/]
    exclude: ["runs/**/logs/*"]
    reports:
      junit: runs/*/junit.xml
