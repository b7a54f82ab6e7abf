#!/usr/bin/env bash
# Refreshes the console's vendored libraries from npm. The build does not run this.
set -euo pipefail
vendor="$(cd "$(dirname "$0")" && pwd)/src/main/resources/io/biplane/gateway/http/web/vendor"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
cd "$work"
: > "$vendor/versions.txt"
for package in preact@11.3.1 htm@3.1.1 uplot@1.6.32; do
  name="${package%@*}"
  mkdir "$name"
  tar -xzf "$(npm pack --silent "$package")" -C "$name" --strip-components 1
  cp "$name/LICENSE" "$vendor/$name.LICENSE"
  echo "$package" >> "$vendor/versions.txt"
done
sed '/sourceMappingURL/d' preact/dist/preact.mjs > "$vendor/preact.js"
# An import map would be an inline script, which the console's content security policy forbids.
sed '/sourceMappingURL/d; s|from"preact"|from"./preact.js"|' preact/hooks/dist/hooks.mjs > "$vendor/hooks.js"
cp htm/dist/htm.mjs "$vendor/htm.js"
cp uplot/dist/uPlot.esm.js "$vendor/uplot.js"
cp uplot/dist/uPlot.min.css "$vendor/uplot.css"
