package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.quota.ClaimSurroundings;
import dev.kaptan.api.model.quota.QuotaEvaluator;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/**
 * Upstream's ResourceQuota plugin: rejects requests that would exceed a namespace's quotas. Quotas
 * are found in the watch cache, so a new one takes effect shortly after its usage is first
 * computed. Usage is updated by compare-and-set in the store, so any number of gateways can write
 * concurrently.
 */
public final class ResourceQuotaAdmission implements ValidatingAdmissionPlugin {

    private final ServedResource quotas;
    private final QuotaLedger ledger;
    private final ClaimSurroundings surroundings;
    private final Clock clock;

    public ResourceQuotaAdmission(ServedResources resources, Clock clock) {
        this.quotas = resources.require("", "v1", "resourcequotas");
        this.ledger = new QuotaLedger(quotas, clock);
        this.surroundings = new CachedClaimSurroundings(resources);
        this.clock = clock;
    }

    @Override
    public String name() {
        return "ResourceQuota";
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view).stable();
        if (!isCounted(request)) {
            return;
        }
        List<CachedObject> all =
                quotas.cache().withOwnWrites().all(quotas.prefix(request.namespace()));
        if (all.isEmpty()) {
            return;
        }
        Kind kind = request.served().kind();
        QuotaEvaluator evaluator = QuotaEvaluator.of(kind.group(), kind.plural(), surroundings);
        ObjectNode object = request.requireObject();
        if (request.oldObject() != null && !evaluator.mayChangeUsage(object, request.oldObject())) {
            return;
        }
        List<String> counting =
                all.stream()
                        .filter(each ->
                                QuotaState.fromStatus(each.tree()).matches(evaluator, object))
                        .map(CachedObject::key)
                        .toList();
        charge(request, counting, new RequestQuotaCharge(request, evaluator, clock.instant()));
    }

    /**
     * Returns whether quotas apply to the request. As in upstream, Events and Bindings are exempt.
     */
    private static boolean isCounted(AdmissionAttributes request) {
        Kind kind = request.served().kind();
        return request.operation() != Operation.DELETE
                && !request.namespace().isEmpty()
                && kind.namespaced()
                && !kind.plural().equals("events")
                && !request.isFor("", "bindings")
                && (request.subresource().isEmpty() || request.subresource().equals("resize"));
    }

    /**
     * Charges all quotas. Checks them first if there are several, so that a rejection charges none.
     */
    private void charge(
            AdmissionAttributes request, List<String> quotas, RequestQuotaCharge demand) {
        if (request.dryRun()) {
            quotas.forEach(quota -> ledger.dryRun(quota, demand));
            return;
        }
        if (quotas.size() > 1) {
            quotas.forEach(quota -> ledger.check(quota, demand));
        }
        quotas.forEach(quota -> request.reserve(ledger.charge(quota, demand)));
    }
}
