name: kchaos
description: Test what your application and its Kafka cluster do when nodes fail.

inputs:
  scenario:
    description: The scenario for `kchaos run`, as a path or the name of a shipped one.
  check:
    description: Instead of a scenario, the Compose file or folder for `kchaos check`.
  options:
    description: Options of that command, one on each line. The rest of a line is the value, without quotes.
  retry:
    description: How often a run is repeated that a busy runner made inconclusive.
    default: "2"
  release:
    description: >-
      The URL of a folder with the archives and SHA256SUMS, or `none` to build from the action's sources.
      By default it is the release of the action's tag; without one, kchaos is built and cached.
  artifact:
    description: The name of the uploaded run directory. By default it is unique.
  logs:
    description: >-
      `true` uploads the folder logs/, and puts the logs of your services and programs into report.html.
      They may have secrets that kchaos does not know.
    default: "false"

outputs:
  exit-code:
    description: 0 passed, 1 failed, 2 wrong input, 3 could not run, 4 inconclusive.
    value: ${{ steps.run.outputs.exit-code }}
  directory:
    description: The folder of the run or series, with report.html and junit.xml.
    value: ${{ steps.run.outputs.directory }}

runs:
  using: composite
  steps:
    - id: download
      shell: bash
      env:
        INPUT_RELEASE: ${{ inputs.release }}
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
      run: '"$GITHUB_ACTION_PATH/action.sh" download'

    - id: cache
      if: steps.download.outputs.cache-key != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.download.outputs.prefix }}
        key: ${{ steps.download.outputs.cache-key }}

    - id: build
      if: steps.download.outputs.cache-key != ''
      shell: bash
      run: '"$GITHUB_ACTION_PATH/action.sh" build'

    # Before the run, so that a job that fails has filled the cache, too.
    - if: steps.build.outputs.built != ''
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.download.outputs.prefix }}
        key: ${{ steps.download.outputs.cache-key }}

    - id: run
      shell: bash
      env:
        INPUT_SCENARIO: ${{ inputs.scenario }}
        INPUT_CHECK: ${{ inputs.check }}
        INPUT_OPTIONS: ${{ inputs.options }}
        INPUT_RETRY: ${{ inputs.retry }}
        INPUT_LOGS: ${{ inputs.logs }}
      run: '"$GITHUB_ACTION_PATH/action.sh" run'

    - if: always() && steps.run.outputs.directory != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact || steps.run.outputs.artifact }}
        path: |
          ${{ steps.run.outputs.directory }}
          ${{ steps.run.outputs.excluded }}
