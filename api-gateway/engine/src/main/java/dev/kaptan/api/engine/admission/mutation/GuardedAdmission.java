package dev.kaptan.api.engine.admission.mutation;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.admission.AdmissionPlugin;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.service.concurrent.PluginGuard;
import dev.kaptan.service.concurrent.PluginGuard.PluginException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An added admission plugin whose calls run under a {@link PluginGuard}, on a copy of the request.
 * Its mutations are checked and defaulted like a webhook's.
 */
public final class GuardedAdmission implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedAdmission.class);

    private final AtomicBoolean reportedChange = new AtomicBoolean();
    private final AdmissionPlugin plugin;
    private final String name;
    private final Set<Operation> operations;
    private final PluginGuard guard;
    private final Function<AdmissionAttributes, AdmissionMatchContext> contexts;
    private final BooleanSupplier serving;

    private GuardedAdmission(
            AdmissionPlugin plugin,
            Function<AdmissionAttributes, AdmissionMatchContext> contexts,
            BooleanSupplier serving) {
        this.plugin = plugin;
        this.name = plugin.name();
        this.operations =
                Stream.of(Operation.values()).filter(plugin::handles).collect(Collectors.toSet());
        this.guard = new PluginGuard(name, plugin.timeout(), ApiException.class::isInstance);
        this.contexts = contexts;
        this.serving = serving;
    }

    /**
     * Returns the added admission plugins.
     *
     * @param builtIn the names that they must not have
     * @param serving false while the server creates its default objects, which no plugin sees
     */
    public static List<AdmissionPlugin> of(
            Plugins plugins,
            List<String> builtIn,
            Function<AdmissionAttributes, AdmissionMatchContext> contexts,
            BooleanSupplier serving) {
        return plugins.ofType(AdmissionPlugin.class, builtIn).stream()
                .<AdmissionPlugin>map(each -> new GuardedAdmission(each, contexts, serving))
                .toList();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean handles(Operation operation) {
        return operations.contains(operation) && serving.getAsBoolean();
    }

    @Override
    public void mutate(AdmissionRequest view) {
        if (plugin instanceof MutatingAdmissionPlugin mutating) {
            var request = AdmissionAttributes.of(view);
            ObjectNode mutated = call(request, mutating::mutate).object();
            if (mutated != null && !mutated.equals(request.object())) {
                replace(request, mutated);
            }
        }
    }

    private void replace(AdmissionAttributes request, ObjectNode mutated) {
        if (request.operation() == Operation.CONNECT) {
            request.requireObject().removeAll().setAll(mutated);
            return;
        }
        try {
            var context = contexts.apply(request);
            var checked =
                    ObjectDecoder.check(
                            context.kind(request.served()), mutated, FieldValidation.of("Ignore"));
            MutationApplier.replace(checked.object(), context, request.served());
        } catch (ApiException invalid) {
            throw ApiException.internalError(
                    new PluginException(name, String.valueOf(invalid.getMessage()), invalid));
        }
    }

    @Override
    public void validate(AdmissionRequest view) {
        if (plugin instanceof ValidatingAdmissionPlugin validating) {
            var request = AdmissionAttributes.of(view);
            var copy = call(request, validating::validate);
            if (!Objects.equals(copy.object(), request.object())
                    && !reportedChange.getAndSet(true)) {
                LOG.warn(
                        "The plugin {} has changed an object while validating it, which has no"
                                + " effect: use a MutatingAdmissionPlugin",
                        name);
            }
        }
    }

    /** Returns the copy after the call. Calls that hang for one object do not affect others. */
    private AdmissionAttributes call(
            AdmissionAttributes request, Consumer<AdmissionRequest> method) {
        var copy = request.detached(contexts.apply(request).resources());
        try {
            guard.call(
                    scope(request),
                    () -> {
                        method.accept(copy);
                        return copy;
                    });
        } catch (PluginException failure) {
            throw ApiException.internalError(failure);
        } catch (ApiException rejection) {
            request.effects().addAll(copy.effects());
            throw rejection;
        }
        request.effects().addAll(copy.effects());
        return copy;
    }

    /** A controller that retries a Pod gives it a new name each time, but the same prefix. */
    private static String scope(AdmissionAttributes request) {
        var object = request.object();
        var prefix = object == null ? "" : Json.text(object, "metadata", "generateName");
        return String.join(
                "/",
                request.served().kind().plural(),
                request.namespace(),
                prefix.isEmpty() ? request.name() : prefix);
    }
}
