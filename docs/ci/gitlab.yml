# Runs scenarios against a real cluster on GitLab CI. Copy it to .gitlab-ci.yml, and say where kchaos is: a CI/CD
# variable KCHAOS_REPOSITORY (an address that git clones). In the matrix, a path such as chaos/outage.yaml is a
# file of your repository. A plain name is a shipped scenario, which tests a shipped cluster, not yours.
#
# It needs a runner tagged "kchaos" on a machine with a Docker engine. With the shell executor that is all; with the docker
# executor its jobs need the engine's socket (config.toml: volumes = ["/var/run/docker.sock:/var/run/docker.sock", "/cache"]) and an
# image of Debian (image: debian:12, and apt-get install -y git before the clone): kchaos then joins the nodes' network from
# the job's container. As root the job installs missing packages; else it prints the command for an administrator.
stages: [outages]

kafka-outages:
  stage: outages
  tags: [kchaos]
  timeout: 45 minutes
  parallel:
    matrix:
      - SCENARIO: [minority-outage, controller-outage]
  before_script:
    - rm -rf kchaos-source
    - git clone --depth 1 "$KCHAOS_REPOSITORY" kchaos-source
    - kchaos-source/compose/host/packages.sh build
    - make -C kchaos-source install -j"$(nproc)" PREFIX="$PWD/kchaos-source/installed"
  script:
    - kchaos-source/installed/bin/kchaos run "$SCENARIO" --retry 2 -o "runs/$(basename "$SCENARIO" .yaml)"
  artifacts:
    when: always
    expire_in: 4 weeks
    paths:
      - runs/
    reports:
      junit: runs/*/junit.xml
