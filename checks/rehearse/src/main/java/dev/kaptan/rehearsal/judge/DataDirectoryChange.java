package dev.kaptan.rehearsal.judge;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * An application that has started again in another directory of its claim, beside its old files.
 * Each directory is empty or ends with a slash.
 */
record DataDirectoryChange(String from, String to) {

    /**
     * Returns the change if another directory has most of the old names as new files, and a restart
     * writes only there. The latter tells it from a backup. The maps are those of {@link
     * Observation#files}.
     */
    static @Nullable DataDirectoryChange find(
            Map<String, String> old, Map<String, String> upgraded, Map<String, String> restarted) {
        var from = commonDirectory(old.keySet());
        var twins = new HashMap<String, Integer>();
        restarted.forEach((path, identity) -> {
            int start = 0;
            do {
                var original = old.get(from + path.substring(start));
                if (original != null && !original.equals(identity)) {
                    twins.merge(path.substring(0, start), 1, Integer::sum);
                }
                start = path.indexOf('/', start) + 1;
            } while (start > 0);
        });
        var written =
                restarted.keySet().stream()
                        .filter(path ->
                                !restarted.getOrDefault(path, "").equals(upgraded.get(path)))
                        .toList();
        return twins.entrySet().stream()
                .filter(each -> each.getValue() > Math.max(1, old.size() / 2))
                .map(each -> new DataDirectoryChange(from, each.getKey()))
                .filter(change -> !written.isEmpty() && written.stream().allMatch(change::isNew))
                .findFirst()
                .orElse(null);
    }

    /** Either directory may contain the other. */
    private boolean isNew(String path) {
        return path.startsWith(to) && !(path.startsWith(from) && from.startsWith(to));
    }

    private static String commonDirectory(Collection<String> paths) {
        var directory = paths.stream().findAny().map(DataDirectoryChange::parent).orElse("");
        for (var path : paths) {
            while (!path.startsWith(directory)) {
                directory = parent(directory);
            }
        }
        return directory;
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }
}
