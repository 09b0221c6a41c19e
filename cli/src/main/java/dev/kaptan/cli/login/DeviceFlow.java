package dev.kaptan.cli.login;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.time.Deadline;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The device authorization grant (RFC 8628). */
final class DeviceFlow {

    /** The default interval, and what {@code slow_down} adds to it. */
    private static final int INTERVAL_SECONDS = 5;

    private DeviceFlow() {}

    static Tokens run(OidcClient client, List<String> scopes)
            throws IOException, InterruptedException {
        // Keycloak requires PKCE here too if the client does. Other providers ignore it.
        var verifier = OidcClient.randomText();
        var grant =
                client.requireSuccess(
                        client.post(
                                "device_authorization_endpoint",
                                client.authorizationRequest(scopes, verifier)));
        // Google keeps the name that the field had in a draft.
        var address = grant.path("verification_uri").asString(Json.text(grant, "verification_url"));
        System.err.printf(
                "To sign in, open %s and confirm the code %s%n",
                grant.path("verification_uri_complete").asString(address),
                Json.text(grant, "user_code"));
        var poll =
                Map.of(
                        "grant_type",
                        "urn:ietf:params:oauth:grant-type:device_code",
                        "device_code",
                        Json.text(grant, "device_code"),
                        "code_verifier",
                        verifier);
        var deadline = Deadline.in(Duration.ofSeconds(grant.path("expires_in").asLong(0)));
        var interval =
                Duration.ofSeconds(Math.max(1, grant.path("interval").asInt(INTERVAL_SECONDS)));
        while (deadline.pause(interval)) {
            var response = client.post("token_endpoint", poll);
            switch (Json.text(response, "error")) {
                case "authorization_pending" -> {}
                case "slow_down" -> interval = interval.plusSeconds(INTERVAL_SECONDS);
                default -> {
                    return client.tokens(response);
                }
            }
        }
        throw new IOException("the code has expired: run the command again");
    }
}
