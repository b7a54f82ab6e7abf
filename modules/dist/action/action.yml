name: Biplane
description: Runs scenarios of a simulated cluster with many seeds and fails when one breaks a promise

inputs:
  scenarios:
    description: Scenario files, separated by spaces; patterns such as scenarios/*.yaml
    required: true
  mode:
    description: "gate: the corpus and seeds that follow from the tree; nightly: other seeds each day; replay: the corpus"
    default: gate
  budget:
    description: Real time for everything, with unit; a gate that needs longer is inconclusive
    default: 10m
  seeds-min:
    description: Seeds that have to be tried with each file at least, beside those of the corpus
    default: "20"
  corpus:
    description: File of seeds that were broken once, kept in the repository; new ones are added. None by default
    default: ""
  floors:
    description: What else has to be tried, or need not, as NAME=N of 'biplane swarm --floor', separated by spaces
    default: ""
  regressions:
    description: Scenario files that are run once, as they are written and with their own seed, such as those of 'biplane shrink'
    default: ""
  fail-on:
    description: "What fails the step: inconclusive (or worse), broken (or worse), never; wrong usage, a cancelled job and the verdict failed always do"
    default: inconclusive

outputs:
  verdict:
    description: held, inconclusive, broken, diverged or failed
    value: ${{ steps.run.outputs.verdict }}
  seeds-run:
    description: How many runs were made; each seed is one with each file
    value: ${{ steps.run.outputs.seeds-run }}
  failing:
    description: What was broken, as FILE:SEED, separated by spaces
    value: ${{ steps.run.outputs.failing }}
  report:
    description: Folder with summary.html, junit.xml and a report of each failure
    value: ${{ steps.run.outputs.report }}
  replay:
    description: The command that shows the worst failure again
    value: ${{ steps.run.outputs.replay }}

runs:
  using: composite
  steps:
    - id: run
      shell: bash
      run: exec sh "$GITHUB_ACTION_PATH/run.sh"
      env:
        SCENARIOS: ${{ inputs.scenarios }}
        MODE: ${{ inputs.mode }}
        BUDGET: ${{ inputs.budget }}
        SEEDS_MIN: ${{ inputs.seeds-min }}
        CORPUS: ${{ inputs.corpus }}
        FLOORS: ${{ inputs.floors }}
        REGRESSIONS: ${{ inputs.regressions }}
        FAIL_ON: ${{ inputs.fail-on }}
