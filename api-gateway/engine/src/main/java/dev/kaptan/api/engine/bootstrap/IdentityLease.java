package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.write.DeletionOptions;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.time.GoTimestamps;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Keeps the Lease in {@code kube-system} by which clients count and identify the API servers
 * (KEP-1965), and deletes those that other servers have let expire. Not thread-safe.
 */
public final class IdentityLease implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(IdentityLease.class);

    private static final String NAMESPACE = "kube-system";
    private static final String LABEL = "apiserver.kubernetes.io/identity";
    private static final String COMPONENT = "kube-apiserver";
    private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";
    private static final Duration DURATION = Duration.ofHours(1);
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private final ServedResource leases;
    private final WritePipeline pipeline;
    private final ObjectDeleter deletion;
    private final Clock clock;
    private final String host;
    private final String name;
    private final String holder;
    private @Nullable Instant renewed;

    public IdentityLease(
            ServedResources resources,
            WritePipeline pipeline,
            ObjectDeleter deletion,
            String host,
            Clock clock,
            RandomGenerator random) {
        this.leases = resources.require("coordination.k8s.io", "v1", "leases");
        this.pipeline = pipeline;
        this.deletion = deletion;
        this.clock = clock;
        this.host = host;
        this.name = nameOn(host);
        this.holder = name + "_" + new UUID(random.nextLong(), random.nextLong());
    }

    /** Derives the name as upstream does, so that it stays when either replaces the other. */
    static String nameOn(String host) {
        byte[] own = host.getBytes(StandardCharsets.UTF_8);
        byte[] component = COMPONENT.getBytes(StandardCharsets.UTF_8);
        var input = ByteBuffer.allocate(own.length + component.length + 2 * Short.BYTES);
        input.putShort((short) own.length)
                .put(own)
                .putShort((short) component.length)
                .put(component);
        // 128 bits of the hash, padded to 26 digits of base 32.
        var hash = new BigInteger(1, Sha256.of(input.array()), 0, 16).shiftLeft(2);
        var name = new StringBuilder("apiserver-");
        for (int digit = 25; digit >= 0; digit--) {
            name.append(BASE32.charAt(hash.shiftRight(5 * digit).intValue() & 31));
        }
        return name.toString();
    }

    /** Renews the Lease if that is due. A rejection, as by a quota, does not stop the server. */
    @Override
    public void run() {
        Instant now = clock.instant();
        if (renewed != null && Duration.between(renewed, now).abs().compareTo(RENEWAL) < 0) {
            return;
        }
        try {
            pipeline.write(target(name), WriteScope.MAIN, old -> renewed(old, now));
            renewed = now;
            deleteExpired(now);
        } catch (ApiException rejected) {
            LOG.debug("The identity Leases are not up to date: {}", rejected.getMessage());
        }
    }

    private ObjectNode renewed(@Nullable ObjectNode old, Instant now) {
        ObjectNode lease =
                old == null
                        ? Json.object()
                                .put("apiVersion", leases.kind().apiVersion())
                                .put("kind", "Lease")
                        : old.deepCopy();
        Json.ensureObject(lease, "metadata").put("name", name).put("namespace", NAMESPACE);
        ObjectNode labels = Json.ensureObject(lease, "metadata", "labels").put(LABEL, COMPONENT);
        if (NameValidation.labelValue(host).isEmpty()) {
            labels.put("kubernetes.io/hostname", host);
        }
        Json.ensureObject(lease, "spec")
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", (int) DURATION.toSeconds())
                .put("renewTime", GoTimestamps.MICROS.format(now));
        return lease;
    }

    private void deleteExpired(Instant now) {
        var selection =
                leases.selection(
                        NAMESPACE,
                        LabelSelector.parse(LABEL + "=" + COMPONENT),
                        FieldSelector.parse(""));
        for (var cached : leases.cache().any().list(selection, "", 0).objects()) {
            ObjectNode lease = cached.tree();
            if (isExpired(lease, now)) {
                var unchanged = Json.object();
                unchanged
                        .putObject("preconditions")
                        .put("resourceVersion", Long.toString(cached.revision()));
                deletion.delete(
                        target(MetadataFields.name(lease)), DeletionOptions.of(unchanged, false));
            }
        }
    }

    private static boolean isExpired(ObjectNode lease, Instant now) {
        String renewal = Json.text(lease, "spec", "renewTime");
        long seconds = Json.at(lease, "spec", "leaseDurationSeconds").asLong(0);
        return renewal.isEmpty() || Instant.parse(renewal).plusSeconds(seconds).isBefore(now);
    }

    private WriteTarget target(String lease) {
        return new WriteTarget(
                leases,
                "",
                NAMESPACE,
                lease,
                ClusterBootstrap.SELF,
                ClusterBootstrap.MANAGER,
                false);
    }
}
