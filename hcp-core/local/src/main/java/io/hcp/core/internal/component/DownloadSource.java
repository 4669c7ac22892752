package io.hcp.core.internal.component;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.net.EnvironmentProxy;
import io.hcp.api.progress.ProgramActivity;
import io.hcp.core.internal.files.FileTree;
import io.hcp.core.internal.files.LogTail;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Downloads official releases, and verifies them against their published digests. */
final class DownloadSource implements Source.SequentialSource {
    private static final int MEGABYTE = 1_000_000;
    private static final Duration UNPACK_LIMIT = Duration.ofMinutes(5);

    private final ResolverSettings settings;
    private final Platform platform;
    private final ComponentCache cache;
    private final Progress progress;
    private final Downloader downloader;
    private final Map<URI, String> unreachable = new HashMap<>();

    DownloadSource(ResolverSettings settings, Platform platform, ComponentCache cache, Progress progress) {
        this.settings = settings;
        this.platform = platform;
        this.cache = cache;
        this.progress = progress;
        this.downloader = new Downloader(settings.limits(), new EnvironmentProxy(settings.environment()));
    }

    @Override
    public String name() {
        return "download";
    }

    @Override
    public ProgramLookup find(Program program) throws IOException, InterruptedException {
        if (!platform.released()) {
            return ProgramLookup.none("there are no releases for " + platform);
        }
        if (!program.family().downloadable()) {
            return ProgramLookup.none("not supported for " + program.name());
        }
        PublishedFile release = PublishedFile.of(program, platform, settings);
        String known = unreachable.get(release.base());
        if (known != null) {
            return ProgramLookup.none(known);
        }
        String key = cache.key(program);
        try (ProgressReporter reporter =
                new ProgressReporter(cache.advance(key), ProgramActivity.DOWNLOADING, List.of(program))) {
            Runnable onWait = () -> {
                String waiting = "waiting for a concurrent download" + LockMessages.forHolderOf(cache.lockFile(key));
                progress.remain(program, waiting);
                reporter.follow(waiting);
            };
            return cache.locked(key, onWait, () -> {
                ProgramLookup meanwhile = cache.find(program);
                return meanwhile.file().isPresent() ? meanwhile : download(program, release, reporter);
            });
        } catch (DownloadFailure e) {
            progress.report(program, "not downloaded: " + e.reason());
            if (e.scope() == DownloadFailure.Scope.SERVER) {
                unreachable.put(release.base(), e.reason());
            }
            return ProgramLookup.none(e.reason());
        }
    }

    private ProgramLookup download(Program program, PublishedFile release, ProgressReporter reporter)
            throws DownloadFailure, IOException, InterruptedException {
        Path workspace = cache.workspace(cache.key(program));
        progress.report(program, "downloading " + release.file());
        reporter.report(0, OptionalLong.empty(), release.file().toString());
        String published = downloader.text(release.digests());
        Optional<String> digest = Digests.published(published, release.fileName());
        if (digest.isEmpty()) {
            return ProgramLookup.none(release.digests() + " has no SHA-256 digest of " + release.fileName());
        }
        Path part = workspace.resolve(release.fileName() + ".part");
        fetchVerified(program, release, digest.get(), part, reporter);
        ProgramLookup unpacked =
                release.member().isPresent() ? unpack(part, release.member().get()) : ProgramLookup.of(part);
        Path file = unpacked.file().orElse(null);
        if (file == null) {
            return unpacked;
        }
        ProgramLookup lookup = cache.publish(program, file);
        progress.report(program, lookup.file().isPresent() ? "downloaded" : lookup.reason());
        return lookup;
    }

    private void fetchVerified(
            Program program, PublishedFile release, String requested, Path part, ProgressReporter reporter)
            throws DownloadFailure, IOException, InterruptedException {
        for (boolean again = false; ; again = true) {
            downloader.file(release.file(), part, (bytes, total) -> {
                progress.update(program, "downloading" + amount(bytes, total));
                OptionalLong all = total < 0 ? OptionalLong.empty() : OptionalLong.of(total);
                reporter.report(bytes, all, release.file().toString());
            });
            String actual = Digests.sha256(part);
            if (actual.equals(requested)) {
                return;
            }
            Files.delete(part);
            if (again) {
                // Fail instead of falling back to a build, which would hide that the download may have been tampered
                // with.
                throw new HcpException(
                        ErrorKind.COMPONENT_UNAVAILABLE,
                        program + ": " + release.file() + " has the SHA-256 digest " + actual + " but "
                                + release.digests() + " lists " + requested,
                        "check whether a proxy alters downloads from " + release.base() + ", or pass a trusted "
                                + program + " to binary(...)");
            }
        }
    }

    private static String amount(long bytes, long total) {
        return ", " + bytes / MEGABYTE + (total < 0 ? "" : " of " + total / MEGABYTE) + " MB";
    }

    private ProgramLookup unpack(Path archive, String member) throws IOException, InterruptedException {
        String path = settings.environment().getOrDefault("PATH", "");
        Optional<Path> tar = Command.onPath(path, "tar");
        if (tar.isEmpty()) {
            return ProgramLookup.none("no tar on PATH to unpack " + archive.getFileName());
        }
        Path workspace = archive.resolveSibling("unpacked");
        FileTree.delete(workspace);
        Files.createDirectories(workspace);
        List<String> words = List.of(
                tar.get().toString(),
                "-xzf",
                archive.toString(),
                "-C",
                workspace.toString(),
                "--no-same-owner",
                member);
        Path output = archive.resolveSibling("tar.log");
        OptionalInt exit =
                new Command(words, settings.environment(), workspace, output).run(UNPACK_LIMIT, Command.Tick.NONE);
        Path file = workspace.resolve(member);
        if (exit.orElse(-1) != 0 || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return ProgramLookup.none(
                    "tar cannot unpack " + member + ": " + String.join(" | ", LogTail.since(output, 0)));
        }
        Files.delete(archive);
        return ProgramLookup.of(file);
    }
}
