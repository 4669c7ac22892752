#!/usr/bin/env bash
# Runs the Maven release named in .mvn/wrapper/maven-wrapper.properties, fetched once per user and checked by digest:
#   1. from the cache, 2. from distributionUrl, 3. through a Maven already on this machine (any 3.x),
#   4. the same after installing Debian's Maven, when root on Debian.
set -euo pipefail

top=$(cd "$(dirname "$0")" && pwd)
property() { sed -n "s/^$1=//p" "$top/.mvn/wrapper/maven-wrapper.properties"; }
url=${MVNW_DISTRIBUTION_URL:-$(property distributionUrl)}
sha256=$(property distributionSha256Sum)
archive=${url##*/}
release=${archive%-bin.zip}
version=${release#apache-maven-}
dists=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists/$release
say() { printf 'mvnw: %s\n' "$*" >&2; }

digest() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi; } # macOS has shasum
intact() { [ -f "$1" ] && [ "$(digest <"$1" | cut -d ' ' -f 1)" = "$sha256" ]; }

download() {
  if command -v curl >/dev/null; then
    curl --fail --silent --show-error --location --connect-timeout 10 --speed-time 30 --speed-limit 1000 --output "$1/$archive" "$url"
  elif command -v wget >/dev/null; then
    wget --quiet --tries=2 --timeout=30 --output-document="$1/$archive" "$url"
  else
    say "neither curl nor wget is here"; return 1
  fi
}

through_installed_maven() {
  command -v mvn >/dev/null || return 1
  say "fetching Maven $version through the Maven on this machine"
  (cd "$1" && mvn --batch-mode --quiet -Dstyle.color=never org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    "-Dartifact=org.apache.maven:apache-maven:$version:zip:bin" "-DoutputDirectory=$1" >&2)
}

install_debian_maven() {
  [ "$(id -u)" = 0 ] && [ -f /etc/debian_version ] || return 1
  say "installing Debian's Maven"
  apt-get update -qq >&2 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends maven >&2
}

unpack() {
  if command -v unzip >/dev/null; then unzip -q "$1" -d "$2"
  elif command -v jar >/dev/null; then (cd "$2" && jar xf "$1")
  else python3 -m zipfile -e "$1" "$2"; fi
  chmod +x "$2/$release/bin/mvn"
}

provide() {
  mkdir -p "$(dirname "$dists")"
  work=$(mktemp -d "$(dirname "$dists")/.fetch.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  say "fetching Maven $version (once)"
  { download "$work" && intact "$work/$archive"; } \
    || { through_installed_maven "$work" && intact "$work/$archive"; } \
    || { install_debian_maven && through_installed_maven "$work" && intact "$work/$archive"; } \
    || { say "Maven $version could not be had with digest $sha256 from $url nor through an installed Maven."
         say "Remedy: set MVNW_DISTRIBUTION_URL to a mirror of that file, or install any Maven 3 and run again."; exit 1; }
  unpack "$work/$archive" "$work"
  mv "$work/$release" "$(dirname "$dists")/" 2>/dev/null || [ -x "$dists/bin/mvn" ]   # another process may have been faster
  rm -rf "$work"; trap - EXIT
}

[ -x "$dists/bin/mvn" ] || provide
exec "$dists/bin/mvn" "$@"
