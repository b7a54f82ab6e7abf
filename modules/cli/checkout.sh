# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2115,SC2154,SC2164
# The part of the launcher that only a checkout has. It builds when a source has changed, and starts
# the module of "bench" and "mutants". The launcher sources it, with the command's arguments.

stamp=$root/modules/cli/target/.built
layout=$root/modules/cli/target/.layout

# What the build is made of, with other conditions of find(1).
sources() {
    find "$root/pom.xml" "$root"/modules/*/pom.xml "$root"/modules/*/src/main "$@" 2>/dev/null
}

list_sources() {
    (cd "$root" && root=. && sources -type f) | cut -c 3- | LC_ALL=C sort
}

# Sources that are newer than the last complete build; or others than it had, which shows in the time of their folder.
is_stale() {
    [ -f "$stamp" ] && [ -f "$layout" ] || return 0
    newer=$(sources -newer "$stamp" -print)
    [ -n "$newer" ] || return 1
    [ -z "$(sources -type f -newer "$stamp" -print | head -n 1)" ] || return 0
    [ "$(list_sources)" != "$(cat "$layout")" ]
}

# Maven leaves what it once made of a source that is gone, and it would still be found. So modules that lost a source since
# the last build are made anew; all are when that is not known.
clean() {
    if [ -f "$layout" ]; then
        list_sources >"$root/target/.layout-now"
        gone=$(LC_ALL=C comm -23 "$layout" "$root/target/.layout-now" | sed -n 's|^modules/\([^/]*\)/.*|\1|p' | sort -u)
    else
        gone=$(cd "$root/modules" && ls)
    fi
    for module in $gone; do
        made=$root/modules/$module/target
        [ -d "$made" ] || continue
        rm -rf "$made/classes" "$made/generated-sources" "$made/maven-status" "$made/lib"
        rm -f "$made"/biplane-*.jar
    done
    rm -f "$stamp"
}

# Locks descriptor 9; with -n it fails instead of waiting. macOS has no flock(1), but Perl.
lock() {
    if command -v flock >/dev/null 2>&1; then
        flock "$@" 9
    elif command -v perl >/dev/null 2>&1; then
        perl -MFcntl=:flock -e 'flock(STDIN, LOCK_EX | (@ARGV && LOCK_NB)) or exit 1' -- "$@" <&9
    fi
}

# Runs a command while no other launcher builds this tree. The lock is the kernel's: it ends with the last process of the
# build, however that ends. Where the file system has no locks, the command runs all the same.
alone() {
    mkdir -p "$root/target"
    {
        if ! lock -n; then
            say "waiting for another biplane, which builds this tree"
            lock || true
        fi
        "$@"
    } 9>>"$root/target/.build-lock"
}

build() {
    # Another one may have built while this one waited.
    is_stale || return 0
    command -v mvn >/dev/null 2>&1 || die "Maven is needed for the first build" "install Maven 3.10 or newer"
    maven=$(mvn -q -v 2>/dev/null | sed -n 's/^\(Apache Maven \)\{0,1\}\([0-9][0-9.]*\).*/\2/p' | head -n 1)
    case ${maven:-0} in
        [0-2].* | 3.[0-9] | 3.[0-9].* | 0) die "Maven ${maven:-?} is too old" "install Maven 3.10 or newer" ;;
    esac
    [ -x "$(dirname "$java")/javac" ] || command -v javac >/dev/null 2>&1 ||
        die "this Java cannot compile ($java)" "install a JDK 25 or newer, not a JRE"
    say "building, which happens once and after changes (the first time Maven downloads libraries)"
    log=$root/target/build.log
    touch "$root/target/.build-started"
    clean
    list_sources >"$root/target/.layout-now"
    # One line for each module as Maven reaches it; everything else goes to the log.
    (
        cd "$root"
        mvn -B -Dmaven.test.skip=true -Dlint.skip package -pl modules/cli -am 2>&1 || printf '\nBIPLANE-BUILD-FAILED\n'
    ) | tee "$log" | while IFS= read -r line; do
        case $line in
            '[INFO] Building Biplane ::'*) say "  ${line#*Building }" ;;
        esac
    done
    if grep -q 'BIPLANE-BUILD-FAILED' "$log"; then
        grep 'ERROR' "$log" | head -n 20 >&2
        die "the build failed" "its whole output is in $log"
    fi
    mv "$root/target/.layout-now" "$layout"
    mv "$root/target/.build-started" "$stamp"
}

if [ "${BIPLANE_NO_BUILD:-}" != 1 ] && is_stale; then
    alone build
fi

case ${1:-} in
    bench | mutants)
        (cd "$root" && alone mvn -q -B -Dmaven.test.skip=true -Dlint.skip package -pl modules/bench -am) >&2 ||
            die "the benchmarks do not build"
        [ "$1" != bench ] || shift
        checkout=
        # Benchmarks find the bundled scenarios in the working directory.
        if [ "${1:-}" = mutants ]; then checkout=-Dbiplane.checkout=$root; else cd "$root"; fi
        start=$root/modules/cli/src/main/start
        bench=$root/modules/bench/target
        # The packages are those of the property jvm.opens in pom.xml. The command's jar names them in its manifest.
        # shellcheck disable=SC2086
        exec "$java" "@$start/jvm.args" ${profile:+"@$start/$profile.args"} ${heap:+-Xmx4g} $pages $collector \
            --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.lang.reflect=ALL-UNNAMED \
            --add-exports=java.base/sun.nio.ch=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED \
            --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED \
            ${BIPLANE_JAVA_OPTS:-} ${checkout:+"$checkout"} \
            -cp "$(jar_of bench "$bench"):$bench/lib/*" io.biplane.bench.Bench "$@"
        ;;
esac
