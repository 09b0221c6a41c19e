package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;

import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Writes ConfigMaps through several gateways, and compares what they serve with a model. */
final class ConfigMapChurn implements AutoCloseable {
    static final int BYTES_PER_WRITE = 48_000;

    private static final int NAMES = 40;
    private static final Map<String, String> LABELS = Map.of("app", "churn");
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private final List<KubernetesClient> gateways;
    private final List<Observer> observers;
    private final Random random = new Random(1);

    /** The number of the write that each ConfigMap has. */
    private final Map<String, String> model = new HashMap<>();

    private final Set<String> writtenSinceCheck = new HashSet<>();
    private int writes;

    ConfigMapChurn(List<KubernetesClient> gateways) {
        this.gateways = gateways;
        observers = gateways.stream().map(Observer::new).toList();
    }

    int writes() {
        return writes;
    }

    /** Creates, changes or deletes a ConfigMap, and repeats that until the outcome is known. */
    void write() {
        var name = "churn-" + random.nextInt(NAMES);
        var before = model.get(name);
        var wanted = before != null && random.nextInt(4) == 0 ? null : Integer.toString(++writes);
        var filler = new byte[BYTES_PER_WRITE * 3 / 4];
        random.nextBytes(filler);
        Polling.await("a write of " + name, RECOVERY)
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .until(() -> {
                    var maps =
                            gateways.get(random.nextInt(gateways.size()))
                                    .configMaps()
                                    .inNamespace("default");
                    var stored = maps.withName(name).get();
                    var found = stored == null ? null : numberOf(stored);
                    assertThat(found).as(name).isIn(before, wanted);
                    if (Objects.equals(found, wanted)) {
                        return true;
                    }
                    if (wanted == null) {
                        maps.resource(stored).lockResourceVersion().delete();
                        return true;
                    }
                    var changed =
                            (stored == null ? new ConfigMapBuilder() : stored.edit())
                                    .editOrNewMetadata()
                                    .withName(name)
                                    .withLabels(LABELS)
                                    .endMetadata()
                                    .withData(
                                            Map.of(
                                                    "number",
                                                    wanted,
                                                    "filler",
                                                    Base64.getEncoder().encodeToString(filler)))
                                    .build();
                    return (stored == null
                                    ? maps.resource(changed).create()
                                    : maps.resource(changed).update())
                            != null;
                });
        if (wanted == null) {
            model.remove(name);
        } else {
            model.put(name, wanted);
            writtenSinceCheck.add(wanted);
        }
    }

    /** Makes a few writes that the model forgets, because the database is about to lose them. */
    void writeDoomed() {
        var kept = Map.copyOf(model);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            write();
        }
        check(false);
        model.clear();
        model.putAll(kept);
    }

    /**
     * @param everyEvent whether no watch had a reason to list again since the last check
     */
    void check(boolean everyEvent) {
        for (var gateway : gateways) {
            var listed =
                    Polling.await("a list", RECOVERY)
                            .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                            .until(
                                    () ->
                                            gateway.configMaps()
                                                    .inNamespace("default")
                                                    .withLabels(LABELS)
                                                    .list(),
                                    Objects::nonNull);
            assertThat(contentOf(listed.getItems())).as("the list").isEqualTo(model);
        }
        for (var observer : observers) {
            Polling.await("the watch", RECOVERY)
                    .untilAsserted(() -> {
                        assertThat(contentOf(observer.informer.getStore().list())).isEqualTo(model);
                        assertThat(observer.seen.containsAll(writtenSinceCheck) || !everyEvent)
                                .as("an event for each of %s", writtenSinceCheck)
                                .isTrue();
                    });
            observer.seen.clear();
        }
        writtenSinceCheck.clear();
    }

    private static Map<String, String> contentOf(List<ConfigMap> maps) {
        return maps.stream()
                .collect(
                        Collectors.toMap(
                                each -> each.getMetadata().getName(), ConfigMapChurn::numberOf));
    }

    private static String numberOf(ConfigMap map) {
        return map.getData().get("number");
    }

    @Override
    public void close() {
        observers.forEach(each -> each.informer.close());
    }

    /** Lists again only when its watch gets a 410. */
    private static final class Observer implements ResourceEventHandler<ConfigMap> {
        private final Set<String> seen = ConcurrentHashMap.newKeySet();
        private final SharedIndexInformer<ConfigMap> informer;

        Observer(KubernetesClient gateway) {
            informer = gateway.configMaps().inNamespace("default").withLabels(LABELS).inform(this);
        }

        @Override
        public void onAdd(ConfigMap added) {
            seen.add(numberOf(added));
        }

        @Override
        public void onUpdate(ConfigMap old, ConfigMap updated) {
            onAdd(updated);
        }

        @Override
        public void onDelete(ConfigMap deleted, boolean unknown) {}
    }
}
