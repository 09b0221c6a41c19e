package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The model's rule that no byte of a volume disappears unless a command was given to delete it.
 * What a load or a restore takes out of use must stay in a snapshot.
 */
final class ModelVolumeHistory {

    /** The unique contents of the files that were written, by their names. */
    private final Map<String, String> written = new HashMap<>();

    /** Records the files among acknowledged data, and returns that. */
    Map<String, String> add(Map<String, String> data) {
        data.forEach((name, value) -> {
            if (name.startsWith("PersistentVolumeClaim/")) {
                written.put(name.substring(name.lastIndexOf('/') + 1), value);
            }
        });
        return data;
    }

    void forget() {
        written.clear();
    }

    void assertNothingHasDisappeared(ModelHost host) throws IOException {
        var roots = new ArrayList<>(List.of(host.data));
        for (var snapshot : children(new DataDirectoryLayout(host.data).snapshots())) {
            roots.addAll(List.of(snapshot, snapshot.resolve("set-aside")));
        }
        var found = new HashSet<String>();
        for (var root : roots) {
            for (var node : children(root.resolve("nodes"))) {
                for (var volume : children(node.resolve("volumes"))) {
                    for (var file : children(volume)) {
                        if (written.containsKey(file.getFileName().toString())) {
                            found.add(Files.readString(file));
                        }
                    }
                }
            }
        }
        assertThat(found).as("the files in volumes and snapshots").containsAll(written.values());
    }

    private static List<Path> children(Path directory) throws IOException {
        return DataDirectoryLayout.children(directory).stream().map(directory::resolve).toList();
    }
}
