package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.service.ObjectIsolation;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maintains an APIService for each served group version of the CustomResourceDefinitions. It
 * deletes only APIServices whose {@code automanaged} label is {@code true}.
 */
final class CrdRegistrationController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrdRegistrationController.class);

    /** The longest time before a deleted APIService is recreated. */
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);

    private final ResourceRegistry registry;
    private final ServedResource apiServices;
    private final ApiServiceWriter writer;
    private final ObjectIsolation<String> isolation = ObjectIsolation.logging("APIService");
    private final Thread thread;

    CrdRegistrationController(
            ResourceRegistry registry, ServedResource apiServices, ApiServiceWriter writer) {
        this.registry = registry;
        this.apiServices = apiServices;
        this.writer = writer;
        this.thread =
                BlockingIoThreads.builder().name("custom-api-services").unstarted(this::follow);
    }

    void start() {
        thread.start();
    }

    private void follow() {
        try {
            for (ServedResources served = registry.current(); ; ) {
                try {
                    register(served);
                } catch (RuntimeException e) {
                    LOG.warn("Failed to write the APIServices of CRD groups: {}", e.toString());
                }
                served = registry.awaitOtherThan(served, RESYNC_PERIOD);
            }
        } catch (InterruptedException closed) {
            LOG.debug("Stopped registering CRD groups");
        }
    }

    private void register(ServedResources served) {
        Map<String, ObjectNode> missing = new HashMap<>();
        LocalApiServices.ofCustom(served.kinds())
                .forEach(each -> missing.put(Json.text(each, "metadata", "name"), each));
        List<CachedObject> known = apiServices.cache().any().all(apiServices.prefix(""));
        for (CachedObject object : known) {
            String name = object.key().substring(apiServices.prefix("").length());
            if (missing.remove(name) == null && isManaged(object)) {
                isolation.run(name, () -> writer.delete(name));
            }
        }
        missing.forEach((name, apiService) -> isolation.run(name, () -> writer.create(apiService)));
        isolation.endSync();
    }

    private static boolean isManaged(CachedObject object) {
        ObjectNode labels = object.labels();
        return labels != null
                && Json.text(labels, LocalApiServices.MANAGED)
                        .equals(LocalApiServices.WHILE_SERVED);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
