package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.framework.DefaultSelectorLookup;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.ParsedLabelSelector;
import dev.kaptan.scheduler.reader.LabelSelectorReader;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Combines the selectors of a Pod's Services and of its ReplicaSet, StatefulSet or
 * ReplicationController (upstream's {@code DefaultSelector}). Other owners, such as Jobs, are
 * ignored.
 */
public final class InformerDefaultSelectorLookup implements DefaultSelectorLookup {
    private static final String UID = "uid";

    private final Store<Service> services;
    private final Store<ReplicaSet> replicaSets;
    private final Store<StatefulSet> statefulSets;
    private final Store<ReplicationController> controllers;

    /** Creates the lookup. Must be called before the informers start. */
    public InformerDefaultSelectorLookup(SharedInformers informers) {
        services = informers.of(Service.class).store();
        replicaSets = byUid(informers, ReplicaSet.class);
        statefulSets = byUid(informers, StatefulSet.class);
        controllers = byUid(informers, ReplicationController.class);
    }

    private static <T extends HasMetadata> Store<T> byUid(
            SharedInformers informers, Class<T> type) {
        return informers
                .of(type)
                .index(new CacheIndex<T>(UID, owner -> List.of(owner.getMetadata().getUid())))
                .store();
    }

    @Override
    public List<SelectorRequirement> of(CachedPod pod) {
        var ofServices =
                services.inNamespace(pod.id().namespace()).stream()
                        .map(service -> selector(service.getSpec().getSelector()))
                        .filter(selector -> selector.matches(pod.labels()));
        return Stream.concat(ofServices, ofOwner(pod.owner()))
                .flatMap(selector -> selector.requirements().stream())
                .distinct()
                .toList();
    }

    private Stream<ParsedLabelSelector> ofOwner(@Nullable String uid) {
        if (uid == null) {
            return Stream.empty();
        }
        var ofSets =
                Stream.concat(
                        replicaSets.byIndex(UID, uid).stream()
                                .map(set -> set.getSpec().getSelector()),
                        statefulSets.byIndex(UID, uid).stream()
                                .map(set -> set.getSpec().getSelector()));
        return Stream.concat(
                ofSets.map(LabelSelectorReader::selector),
                controllers.byIndex(UID, uid).stream()
                        .map(each -> selector(each.getSpec().getSelector())));
    }

    /** Converts a label map to a selector; null adds no requirement. */
    private static ParsedLabelSelector selector(@Nullable Map<String, String> labels) {
        return LabelSelectorReader.selector(
                new LabelSelector(List.of(), labels == null ? Map.of() : labels));
    }
}
