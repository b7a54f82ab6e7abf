# shellcheck shell=sh disable=SC2154,SC2034
# Sourced by the launcher. Sets $cache to the AOT cache for these jars and this Java, and makes one
# if there is none. Commands work without it, so no failure here stops one.

# The key covers the jars' contents, because a cache of other jars would run their classes.
# Java refuses a cache whose jars have moved or have another time, so it covers those too.
jars_key=$({ cksum "$lib"/biplane-*.jar "$start"/*.jar; date -r "$jar" +%s; } 2>/dev/null | cksum)
jars_key=${jars_key%% *}
java_key=$(printf '%s\n' "$home" "$release" | cksum)
folder=$caches/aot-$jars_key-${java_key%% *}

# Java crashes on a truncated cache, such as one that a CI system restored in part.
is_whole() {
    [ "$(wc -c <"$folder/biplane.aot")" -eq "$(cat "$folder/size")" ]
} 2>/dev/null

# Removes the caches of deleted installations, and of this one's earlier builds.
prune() {
    for each in "$caches"/aot-*; do
        IFS= read -r owner <"$each/lib" || continue
        case $each in "$caches/aot-$jars_key"-*) continue ;; esac
        [ -d "$owner" ] && [ "$owner" != "$lib" ] || rm -rf "$each"
    done
}

# Records a training run, creates the cache from it, and tries it. The arguments go before "java".
make_cache() (
    trap 'rm -rf "$folder"; exit 130' INT TERM
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    printf '%s\n' "$lib" >"$folder/lib"
    prune
    work=$folder/work
    set -- "$@" "$java" "@$start/jvm.args" "@$start/cache.args" "@$start/short.args" "@$start/heap.args" -XX:+UseSerialGC
    mkdir "$work"
    HOME=$work BIPLANE_OUT=$work/store "$@" -XX:AOTMode=record "-XX:AOTConfiguration=$work/recorded" \
        -Dbiplane.program=io.biplane.cli.Training -jar "$jar" run "$start/training.yaml" --color never &&
        "$@" -XX:AOTMode=create "-XX:AOTConfiguration=$work/recorded" "-XX:AOTCache=$work/biplane.aot" -cp "$jar" &&
        "$@" -XX:AOTMode=on "-XX:AOTCache=$work/biplane.aot" -jar "$jar" --version &&
        mv "$work/biplane.aot" "$folder" &&
        wc -c <"$folder/biplane.aot" >"$work/size" && mv "$work/size" "$folder"
    rm -rf "$work"
) </dev/null >"$folder/log" 2>&1

if ! is_whole && [ "$making" != off ]; then
    # The folder is also the lock. After a failed or killed attempt, the next one is an hour later.
    if [ -f "$folder/size" ] || [ -n "$(find "$folder" -prune -mmin +60 2>/dev/null)" ]; then
        rm -rf "$folder" 2>/dev/null || true
    fi
    if mkdir -p "$caches" 2>/dev/null && mkdir "$folder" 2>/dev/null; then
        if [ "$making" = wait ]; then
            say "making the AOT cache, which shortens every later start"
            make_cache || true
        else
            (trap '' HUP && make_cache nice) </dev/null >/dev/null 2>&1 &
        fi
    fi
fi
! is_whole || cache=$folder/biplane.aot
