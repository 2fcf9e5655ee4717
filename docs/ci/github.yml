# Runs scenarios against a real cluster on GitHub Actions. Copy it to .github/workflows/, and say where kchaos is: a
# repository variable KCHAOS_REPOSITORY (owner/name). In the matrix, a path such as chaos/outage.yaml is a
# file of your repository. A plain name is a shipped scenario, which tests a shipped cluster, not yours.
#
# A job with a `container:` of Debian or Ubuntu works, too: GitHub gives it the engine's socket, and kchaos joins the
# nodes' network from there.
#
# kchaos writes the job's summary and the annotations by itself; a failed or inconclusive run fails the job.
name: kafka outages

on:
  workflow_dispatch:
  pull_request:
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read
  checks: write

jobs:
  outages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        scenario: [minority-outage, controller-outage]
    steps:
      - name: Get what is tested
        uses: actions/checkout@v4

      - name: Get kchaos
        uses: actions/checkout@v4
        with:
          repository: ${{ vars.KCHAOS_REPOSITORY || github.repository }}
          path: kchaos-source

      - name: Install what is missing, build
        run: |
          as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }
          as_root kchaos-source/compose/host/packages.sh build
          make -C kchaos-source -j"$(nproc)"
          as_root make -C kchaos-source install

      - name: Run the scenario
        env:
          SCENARIO: ${{ matrix.scenario }}
        run: kchaos run "$SCENARIO" --retry 2 -o "runs/$(basename "$SCENARIO" .yaml)"

      - name: Keep the run directory with its reports
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: run-${{ strategy.job-index }}
          path: runs/
          if-no-files-found: error

      # Of a pull request from a fork the token may not write checks; the summary is there all the same.
      - name: Show each expectation as a check
        if: always() && (github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name == github.repository)
        uses: mikepenz/action-junit-report@v5
        with:
          report_paths: runs/*/junit.xml
          check_name: kafka ${{ matrix.scenario }}
          annotate_only: false
