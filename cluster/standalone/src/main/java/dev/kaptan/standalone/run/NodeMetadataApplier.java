package dev.kaptan.standalone.run;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.join.NodeRoles;
import dev.kaptan.standalone.run.status.StartupReport;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Gives the Nodes of a host the labels and taints of the options, and the first the control plane's
 * role. NodeRestriction does not let a node do that itself.
 */
public record NodeMetadataApplier(ClusterOptions options) {
    /** These list what the options have set, so that it is removed when they no longer have it. */
    private static final String LABELS = "kaptan.dev/configured-labels";

    private static final String TAINTS = "kaptan.dev/configured-taints";
    private static final int ATTEMPTS = 5;

    /** Reports each Node that rejects the change. */
    public void apply(KubernetesClient admin, StartupReport report) {
        var names = options.nodeNames();
        var config = options.features().config();
        for (var node : admin.nodes().list().getItems()) {
            var name = node.getMetadata().getName();
            int index = names.indexOf(name);
            try {
                if (index >= 0) {
                    update(admin, node, config, index == 0);
                }
            } catch (KubernetesClientException e) {
                var problem =
                        "cannot set the labels and taints of %s: %s"
                                .formatted(name, FailureMessage.of(e));
                if (config.isSet(ClusterSetting.NODE_LABEL)
                        || config.isSet(ClusterSetting.NODE_TAINT)) {
                    report.reject(problem);
                } else {
                    report.warn(problem);
                }
            }
        }
    }

    private static void update(
            KubernetesClient admin, Node listed, ClusterConfig config, boolean first) {
        var node = listed;
        for (int attempt = 1; node != null; attempt++) {
            var changed = configured(node, config, first);
            try {
                if (!changed.equals(node)) {
                    admin.resource(changed).update();
                }
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
                    throw e;
                }
                node = admin.resource(listed).get();
            }
        }
    }

    /** Keeps the labels and taints that others have set. */
    static Node configured(Node node, ClusterConfig config, boolean first) {
        var changed = new NodeBuilder(node).editOrNewSpec().endSpec().build();
        var name = node.getMetadata().getName();
        var labels = config.list(ClusterSetting.NODE_LABEL, name);
        var current = changed.getMetadata().getLabels();
        current.keySet()
                .removeAll(ClusterConfig.pairs(replace(changed, LABELS, "=", labels)).keySet());
        current.putAll(ClusterConfig.pairs(labels));
        if (first) {
            current.putIfAbsent(NodeRoles.CONTROL_PLANE, "");
        }
        var wanted = config.list(ClusterSetting.NODE_TAINT, name);
        var taints = new ArrayList<>(changed.getSpec().getTaints());
        for (var text : replace(changed, TAINTS, ":", wanted)) {
            taints.removeIf(each -> !wanted.contains(text) && hasKeyAndEffect(each, text));
        }
        for (var text : wanted) {
            if (!taints.contains(taint(text))) {
                taints.removeIf(each -> hasKeyAndEffect(each, text));
                taints.add(taint(text));
            }
        }
        changed.getSpec().setTaints(taints);
        return changed;
    }

    /** Records items in an annotation, and returns its earlier ones that have their separator. */
    private static List<String> replace(
            Node node, String annotation, String separator, List<String> items) {
        var annotations = node.getMetadata().getAnnotations();
        var before =
                items.isEmpty()
                        ? annotations.remove(annotation)
                        : annotations.put(annotation, String.join(",", items));
        return Stream.of(Objects.requireNonNullElse(before, "").split(","))
                .filter(each -> each.contains(separator))
                .toList();
    }

    private static boolean hasKeyAndEffect(Taint taint, String text) {
        var other = taint(text);
        return taint.getKey().equals(other.getKey()) && taint.getEffect().equals(other.getEffect());
    }

    private static Taint taint(String text) {
        int colon = text.lastIndexOf(':');
        var pair = text.substring(0, colon).split("=", 2);
        return new TaintBuilder()
                .withKey(pair[0])
                .withValue(pair.length == 1 || pair[1].isEmpty() ? null : pair[1])
                .withEffect(text.substring(colon + 1))
                .build();
    }
}
