package dev.kaptan.cli.clusterfile;

import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads Kaptan's own format, whose keys are the flags of {@code kaptan up}. */
record KaptanFileReader(OptionsBuilder options) {
    private static final String KEYS =
            Stream.of(ClusterSetting.values())
                    .map(ClusterSetting::key)
                    .collect(Collectors.joining(" ", "apiVersion kind name ", ""));

    void read(FileField file) {
        file.keys(KEYS);
        options.name(file.get("name"), "");
        for (var setting : ClusterSetting.values()) {
            var field = file.get(setting.key());
            if (setting == ClusterSetting.NODES && field.value().isArray()) {
                file.get(ClusterSetting.NODE_NAMES.key())
                        .refuseIfSet("the list of nodes has the names");
                readNodes(field);
            } else if (setting == ClusterSetting.SET) {
                field.entries().forEach(this::readProperty);
            } else if (setting.separator() != null) {
                field.itemsOrSelf().forEach(item -> options.add(setting, item.text(), item));
            } else {
                options.addIfSet(setting, field);
            }
        }
    }

    private void readNodes(FileField list) {
        var nodes = list.items();
        options.add(ClusterSetting.NODES, Integer.toString(nodes.size()), list);
        for (int i = 0; i < nodes.size(); i++) {
            var node = nodes.get(i).keys("name labels taints mounts");
            var name = node.get("name").textOr("node-" + (i + 1));
            options.add(ClusterSetting.NODE_NAMES, name, node.get("name"));
            options.labels(node.get("labels"), name);
            node.get("taints")
                    .items()
                    .forEach(each ->
                            options.add(ClusterSetting.NODE_TAINT, each.text(), name, each));
            node.get("mounts")
                    .items()
                    .forEach(each ->
                            options.add(ClusterSetting.NODE_MOUNT, each.text(), name, each));
        }
    }

    private void readProperty(String name, FileField field) {
        var item =
                name
                        + "="
                        + field.itemsOrSelf().stream()
                                .map(FileField::text)
                                .collect(Collectors.joining(","));
        try {
            var _ =
                    ServiceSettings.processEnvironment(
                            ClusterConfig.DEFAULTS.with(ClusterSetting.SET, item));
            options.add(ClusterSetting.SET, item, field);
        } catch (IllegalArgumentException e) {
            field.refuse("is invalid: " + e.getMessage());
        }
    }
}
