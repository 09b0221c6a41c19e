package dev.kaptan.cli.command.troubleshoot;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.runtime.embedded.EngineUpdater;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.engine.EngineNotices;
import dev.kaptan.standalone.engine.EngineSelector;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;

/** Checks and updates the packages that Kaptan has downloaded for a cluster. */
@Command(
        name = "engine",
        description = "Check and update the downloaded container engine and network tools.",
        footer = {"  kaptan engine check", "  kaptan engine update"})
@ClusterAccess(ClusterAccess.Need.NODE_FILES)
public final class EngineCommand {

    private static final String NOTHING_FETCHED =
            "Kaptan has not downloaded any packages for this cluster: update its engine with the"
                    + " host's package manager.";

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Command(
            name = "check",
            description = "Compare the packages with the host's package lists, offline.",
            footer = "  kaptan engine check")
    void check() throws IOException {
        var dataDirectory = selector.cluster().directory();
        var updates = new EngineUpdater(EngineSelector.directory(dataDirectory));
        if (!updates.hasPackages()) {
            System.out.println(NOTHING_FETCHED);
            return;
        }
        boolean known = updates.check();
        var notice = EngineNotices.notice(dataDirectory).strip();
        if (!notice.isEmpty()) {
            System.out.println(notice);
        } else if (known) {
            System.out.println("The host's package lists have no newer engine packages.");
        } else {
            System.out.println(
                    "The host has no package lists to compare the engine with: run kaptan engine"
                            + " update to query the package mirror.");
        }
    }

    @Command(
            name = "update",
            description = "Install newer packages without stopping containers.",
            footer = "  kaptan engine update")
    void update() throws IOException, InterruptedException {
        var dataDirectory = selector.cluster().directory();
        var updates = new EngineUpdater(EngineSelector.directory(dataDirectory));
        if (!updates.hasPackages()) {
            System.out.println(NOTHING_FETCHED);
            return;
        }
        var updated = updates.update(step -> System.out.println("  " + step));
        System.out.println(
                updated.isEmpty()
                        ? "The engine is up to date."
                        : "Updated: " + String.join(", ", updated) + ".");
    }
}
