package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/** The strategy for CSIDrivers, based on upstream's registry/storage/csidriver. */
public final class CsiDriverStrategy implements KindStrategy {

    /** The minimum {@code expirationSeconds} of a token request. */
    private static final long MIN_TOKEN_EXPIRATION = 600;

    private static final long MIN_UPDATE_PERIOD = 10;

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field driver) {
        Field modes = driver.get("spec", "volumeLifecycleModes");
        modes.items()
                .forEach(mode -> mode.reportedAt(modes).requireOneOf("Ephemeral", "Persistent"));
        Field period =
                driver.get("spec", "nodeAllocatableUpdatePeriodSeconds").or(MIN_UPDATE_PERIOD);
        period.invalidIf(
                period.number() < MIN_UPDATE_PERIOD, "must be greater than or equal to 10 seconds");
        Field inSecrets = driver.get("spec", "serviceAccountTokenInSecrets");
        inSecrets.invalidIf(
                inSecrets.isSet() && driver.get("spec", "tokenRequests").isEmpty(),
                "serviceAccountTokenInSecrets is set but no tokenRequests are specified");
        var audiences = new HashSet<String>();
        for (Field request : driver.get("spec", "tokenRequests").items()) {
            request.get("audience").requireNew(audiences);
            Field seconds = request.get("expirationSeconds").or(MIN_TOKEN_EXPIRATION);
            seconds.invalidIf(
                    seconds.number() > 1L << 32,
                    "may not specify a duration larger than 2^32 seconds");
            seconds.invalidIf(
                    seconds.number() < MIN_TOKEN_EXPIRATION,
                    "may not specify a duration less than 10 minutes");
        }
    }

    @Override
    public void validateUpdate(Field driver, Field old) {
        validateCreate(driver);
        driver.get("spec", "attachRequired")
                .reportedAt("spec.attachedRequired")
                .requireUnchanged(old.get("spec", "attachRequired"));
        driver.get("spec", "volumeLifecycleModes")
                .requireUnchanged(old.get("spec", "volumeLifecycleModes"));
    }

    /** As upstream, a new driver has no generation. */
    @Override
    public void prepareForUpdate(ObjectNode driver, ObjectNode old) {
        KindStrategySupport.bumpGenerationIfChanged(driver, old);
    }

    @Override
    public List<String> warnings(ObjectNode driver, @Nullable ObjectNode old) {
        JsonNode requests = driver.at("/spec/tokenRequests");
        boolean isNew = old == null || !requests.equals(old.at("/spec/tokenRequests"));
        return isNew
                        && !requests.isEmpty()
                        && !driver.path("spec").has("serviceAccountTokenInSecrets")
                ? List.of(
                        "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI"
                            + " driver, set to true to prevent possible logging of tokens in volume"
                            + " attributes")
                : List.of();
    }
}
