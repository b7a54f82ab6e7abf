#!/bin/sh
# The step of the GitHub action beside it: chooses seeds, runs 'biplane swarm', tells what came out (docs/swarm.md).
# BIPLANE names the command; without it the one of this repository is built.
set -eu

output() { printf '%s=%s\n' "$1" "$2" >>"$GITHUB_OUTPUT"; }

# What holds if the step is refused or ended before it says more: of two lines the later counts.
output verdict failed
output seeds-run 0

die() {
    printf '::error::%s\n' "$1"
    exit 2
}

# A block of YAML ends with a line break.
for input in MODE FAIL_ON SEEDS_MIN BUDGET CORPUS; do
    eval "$input=\$(printf '%s' \"\$$input\")"
done
case $MODE in gate | nightly | replay) ;; *) die "mode: '$MODE' is not gate, nightly or replay" ;; esac
case $FAIL_ON in inconclusive | broken | never) ;; *) die "fail-on: '$FAIL_ON' is not inconclusive, broken or never" ;; esac
case $SEEDS_MIN in '' | 0* | *[!0-9]* | ?????*) die "seeds-min: '$SEEDS_MIN' is not a number from 1 to 9999" ;; esac

biplane=${BIPLANE:-$(CDPATH='' cd -- "${0%/*}/../../.." && pwd -P)/biplane}
cd "$GITHUB_WORKSPACE"
for input in "scenarios: $SCENARIOS" "regressions: ${REGRESSIONS:-}"; do
    case $input in *'**'*) die "${input%%:*}: ** stands for one folder here, as * does; name each depth: a/*.yaml a/*/*.yaml" ;; esac
done
# shellcheck disable=SC2086
set -- $SCENARIOS
[ $# -gt 0 ] || die "scenarios: there is none"
for file in "$@"; do
    [ -f "$file" ] || die "scenarios: there is no file $file"
done
# As the command counts them: once, by however many names.
distinct=
for file in "$@"; do
    for earlier in $distinct; do
        # shellcheck disable=SC3013
        ! [ "$file" -ef "$earlier" ] || continue 2
    done
    distinct="$distinct $file"
done
# shellcheck disable=SC2086
set -- $distinct
for file in ${REGRESSIONS:-}; do
    [ -f "$file" ] || die "regressions: there is no file $file"
done
store=${RUNNER_TEMP:-$GITHUB_WORKSPACE}/biplane
mkdir -p "$store"
rm -rf "$store/latest" "$store/swarm-corpus.tsv" "$store/more.md"

[ ! -d "$CORPUS" ] || die "corpus: $CORPUS is a folder; name a file"
[ "$MODE" != replay ] || [ -n "$CORPUS" ] || die "corpus: there is none, and mode replay runs nothing else"
# No file is made until a seed has failed; but its name may be mistyped, too.
[ -z "$CORPUS" ] || [ -f "$CORPUS" ] || echo "::warning::there is no file $CORPUS: no seed has failed so far, or the corpus has another name"
known=
if [ -n "$CORPUS" ] && [ -f "$CORPUS" ]; then
    wrong=$(tr -d '\r' <"$CORPUS" | awk -F '\t' '/[^ \t]/ && ($1 !~ /^[0-9]+$/ || NF == 2 || NF > 4) { print NR; exit }')
    [ -z "$wrong" ] || die "corpus: $CORPUS:$wrong is neither a seed, nor a seed, build and file with tabs between; remove the line"
    # A seed alone on its line is the action's matter: the command wants its build and file too.
    awk '!/^[0-9]+\r?$/' "$CORPUS" >"$store/swarm-corpus.tsv"
    # A line with draws of other seeds, or with flags that changed its file: its seed alone is another run.
    known=$(awk -F '\t' 'NF > 1 && NF < 4 && $2 !~ / / || /^[0-9]+\r?$/ { print $1 }' "$CORPUS" | tr -d '\r' | sort -nu | paste -s -d , -)
    tr -d '\r' <"$CORPUS" | awk -F '\t' 'NF > 3 || $2 ~ / / { flags = $2; sub(/^[^ ]*/, "", flags); file = $3; gsub(/\047/, "\047\"\047\"\047", file)
        print "::warning::this seed of the corpus is not run; shrink it and keep the file among the regressions:",
        "biplane shrink", $3 ~ /^[A-Za-z0-9_.\/-]+$/ ? $3 : "\047" file "\047", "--seed", $1, "--swarm" flags (NF > 3 ? " --draws-of " $4 : "") }'
    tr -d '\r' <"$CORPUS" | awk -F '\t' 'NF == 3 { print $3 }' | sort -u | while IFS= read -r file; do
        why="is not there"
        [ ! -f "$file" ] || why="is not among the scenarios"
        printf '%s\n' "$@" | sed 's|^\./||' | grep -Fqx -- "${file#./}" ||
            echo "::warning::the corpus has seeds of $file, which $why; they are run with the other files"
    done
fi

files=$#
floors=--gate
case $MODE in
    gate)
        # The same tree gives the same seeds, so that a second try is no second chance.
        if tree=$(git -C "$(dirname -- "$1")" rev-parse --verify -q 'HEAD^{tree}' 2>/dev/null); then
            first=$((0x$(printf '%.7s' "$tree")))
        else
            first=$({ printf '%s' "${GITHUB_SHA:-}" && cat -- "$@"; } | cksum | cut -d ' ' -f 1)
        fi
        seeds=$first..$((first + SEEDS_MIN - 1))
        ;;
    nightly)
        # No day tries what another has tried.
        size=$((SEEDS_MIN > 1000 ? SEEDS_MIN : 1000))
        day=$(($(date -u +%s) / 86400))
        first=$((day * size))
        seeds=$first..$((first + size - 1))
        # The end of the budget is how a night ends, so it has floors and is no gate.
        count=$(printf '%s\n' "$known" | tr , '\n' | awk -v first="$first" -v size="$size" 'NF && ($1 < first || $1 >= first + size)' | wc -l)
        floors=--floor=runs=$(((SEEDS_MIN + count) * files))
        ;;
    replay)
        # A few seeds have a part of the faults.
        seeds=
        floors="--gate --floor=faults=0 --floor=sometimes=0 --floor=served=0"
        ;;
esac
# The command begins with what its corpus names for a file; the budget may end before the rest.
for seed in $(printf '%s' "$known" | tr , ' '); do
    for file in "$@"; do printf '%s\tunknown\t%s\n' "$seed" "${file#./}"; done
done >>"$store/swarm-corpus.tsv"
for floor in ${FLOORS:-}; do
    floors="$floors --floor=$floor"
done
seeds=$known${known:+${seeds:+,}}$seeds

verdict_of() {
    case $1 in
        0) echo held ;;
        1) echo broken ;;
        3 | 130) echo inconclusive ;;
        5) echo diverged ;;
        *) echo failed ;;
    esac
}

finish() {
    case $FAIL_ON:$1 in
        broken:3 | never:[135]) exit 0 ;;
    esac
    exit "$1"
}

# The launcher builds on first use. That needs a newer Maven than GitHub's runners have, so theirs downloads one.
# It runs in an empty folder, where the workspace's pom.xml and .mvn do not apply.
if [ -z "${BIPLANE:-}" ]; then
    maven=3.10.3
    tools=$(mktemp -d "${RUNNER_TEMP:-/tmp}/biplane-maven.XXXXXX")
    (
        cd "$tools" &&
            mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
                "-Dartifact=org.apache.maven:apache-maven:$maven:tar.gz:bin" -DoutputDirectory=. &&
            tar xzf "apache-maven-$maven-bin.tar.gz"
    ) || die "cannot download Maven $maven with the runner's mvn; install any Maven 3.9 or newer, or set BIPLANE to an unpacked release"
    PATH=$tools/apache-maven-$maven/bin:$PATH
fi

# A swarm would draw other faults, conditions and seeds than those that showed the bug.
undecided=0
for file in ${REGRESSIONS:-}; do
    rm -rf "$store/regressions/latest"
    "$biplane" run "$file" --color never --annotate github --out "$store/regressions" >"$store/log.txt" 2>&1 && code=0 || code=$?
    cat "$store/log.txt"
    # A Java that cannot start ends with 1 too.
    [ "$code" != 1 ] || [ -d "$store/regressions/latest" ] || code=70
    if [ "$code" = 3 ]; then
        echo "::warning::$file is undecided as it is written"
        printf '%s is undecided as it is written\n\n' "$file" >>"$GITHUB_STEP_SUMMARY"
        undecided=3
    elif [ "$code" != 0 ]; then
        replay=$(sed -n 's/^  replay  //p' "$store/log.txt" | tail -n 1)
        echo "::error::$file has not held as it is written${replay:+: $replay}"
        output verdict "$(verdict_of "$code")"
        output seeds-run 0
        [ "$code" != 1 ] || output failing "$file:${replay##* }"
        [ ! -d "$store/regressions/latest" ] || output report "$(cd "$store/regressions/latest" && pwd -P)"
        output replay "$replay"
        printf '### Biplane: %s\n\n%s, as it is written\n\n    %s\n' "$(verdict_of "$code")" "$file" "$replay" >>"$GITHUB_STEP_SUMMARY"
        finish "$code"
    fi
done

if [ -z "$seeds" ] && [ -s "$CORPUS" ] && grep -q '^[0-9]' "$CORPUS"; then
    echo "::error::no seed of the corpus $CORPUS can be run alone, so nothing was replayed"
    output verdict inconclusive
    output seeds-run 0
    finish 3
elif [ -z "$seeds" ]; then
    echo "::notice::there is no seed in the corpus yet, so nothing was replayed"
    output verdict "$(verdict_of "$undecided")"
    output seeds-run 0
    finish "$undecided"
fi

# The corpus is of seeds, so each has to make its run alone.
rm -f "$store/pipe"
mkfifo "$store/pipe"
(trap '' INT TERM && exec tee "$store/log.txt" <"$store/pipe") &
copying=$!
# A job that is cancelled or times out signals this shell alone: the swarm has to hear of it, and what it has found is told.
swarm=
cancelled=
trap 'cancelled=1; [ -z "$swarm" ] || kill "$swarm" 2>/dev/null || :' INT TERM
# shellcheck disable=SC2086
GITHUB_STEP_SUMMARY=$store/more.md "$biplane" swarm "$@" --seeds "$seeds" --no-explore $floors --budget "$BUDGET" \
    --annotate github --color never --out "$store" >"$store/pipe" 2>&1 &
swarm=$!
[ -z "$cancelled" ] || kill "$swarm"
wait "$swarm" && code=0 || code=$?
# A signal ends a wait; a second one would end the swarm before it has written.
trap '' INT TERM
[ -z "$cancelled" ] || { wait "$swarm" || :; code=130; }
wait "$copying" || :
rm -f "$store/pipe"
# A Java that cannot start ends with 1 too.
[ "$code" != 1 ] || [ -f "$store/latest/seeds.tsv" ] || code=70

# A night's floor counts runs, so others would stand in for a seed that hangs; for one of the corpus none may.
# In seeds.tsv, an apostrophe (\047) precedes a file name that a spreadsheet would read as a formula.
if { [ "$code" = 0 ] || [ "$code" = 3 ]; } && [ -f "$store/latest/seeds.tsv" ]; then
    once_broken=$([ ! -f "$CORPUS" ] || tr -d '\r' <"$CORPUS" | awk -F '\t' 'NF == 3 && $2 !~ / / { sub(/^\.\//, "", $3); printf ",%s:%s", $3, $1 }')
    awk -F '\t' -v known=",$known," -v files="$files" -v once_broken="$once_broken," '{ rows[$2]++; sub(/^\047/, "", $1); sub(/^\.\//, "", $1) }
        $3 == "vacuous" && index(once_broken, "," $1 ":" $2 ",") {
        lacks++; print "::error::seed " $2 " of " $1 " was broken once, and tries nothing now: no fault took effect, or nothing was served; keep it among the regressions, or remove it from the corpus" }
        $3 == "ran_out" {
        is_known = index(known, "," $2 ","); lacks += is_known
        if (is_known || ++told <= 5) print (is_known ? "::error::" : "::warning::") "seed " $2 " of " $1 " ran out: it hangs, or a check or bound is undecided" }
        END { for (i = 2; i < split(known, seeds, ","); i++) if (seeds[i] != "" && rows[seeds[i]] < files + 0) {
                lacks++; print "::error::seed " seeds[i] " of the corpus was not over when the budget ended: it hangs, or the budget is too short" }
            exit lacks > 0 }' "$store/latest/seeds.tsv" || code=3
fi

case $code in 2 | 4) echo "::error::$(grep -v '^::' "$store/log.txt" | grep -m 1 -E '^biplane: |^[^ ]+:[0-9]+:[0-9]+: ' || :)" ;; esac
[ "$code" != 0 ] || code=$undecided
verdict=$(verdict_of "$code")
ran=0
failing=
if [ -f "$store/latest/seeds.tsv" ]; then
    ran=$(($(wc -l <"$store/latest/seeds.tsv") - 1))
    failing=$(awk -F '\t' '$3 == "broken" { sub(/^\047/, "", $1); printf "%s%s:%s", gap, $1, $2; gap = " " }' "$store/latest/seeds.tsv")
    [ "$code" != 130 ] || [ -z "$failing" ] || verdict=broken
    output report "$(cd "$store/latest" && pwd -P)"
fi
replay=$(sed -n 's/^  replay  //p' "$store/log.txt" | tail -n 1)
output verdict "$verdict"
output seeds-run "$ran"
output failing "$failing"
output replay "$replay"

# A seed that holds again stays, as a test of its mend. Without permission to write there new ones are lost, and nothing else.
if [ -n "$CORPUS" ] && [ -f "$store/swarm-corpus.tsv" ]; then
    { [ ! -f "$CORPUS" ] || awk 1 "$CORPUS"; awk -F '\t' '$2 != "unknown"' "$store/swarm-corpus.tsv"; } | tr -d '\r' | awk -F '\t' '{ flags = $2; sub(/^[^ ]*/, "", flags) } !seen[$1 FS flags FS $3 FS $4]++' >"$store/all.tsv"
    [ ! -s "$store/all.tsv" ] || { mkdir -p "$(dirname -- "$CORPUS")" && cp "$store/all.tsv" "$CORPUS"; } ||
        echo "::warning::the corpus $CORPUS cannot be written"
fi

{
    printf '### Biplane: %s\n\n%s runs, seeds %s\n' "$verdict" "$ran" "$seeds"
    [ -z "$replay" ] || printf '\n    %s\n' "$replay"
    [ ! -f "$store/more.md" ] || cat "$store/more.md"
} >>"$GITHUB_STEP_SUMMARY"

finish "$code"
