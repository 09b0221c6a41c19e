package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The logins that open pages can resume after a restart, by the hash of their token. Resuming takes
 * both the token, which is not in the file, and the key, which pages never send.
 */
final class ResumableLogins {

    private static final Logger LOG = LoggerFactory.getLogger(ResumableLogins.class);

    private static final int MAX_ENTRIES = 1000;

    /** Duplicated tabs share a token, and each resumes once. */
    private static final int MAX_RESUMPTIONS = 20;

    /**
     * @param nonces those of the requests that have resumed this login
     */
    record Resumable(SessionUser sessionUser, LoginKey key, Set<ByteBuffer> nonces) {

        /** Rejects a request that was recorded and is sent again. */
        synchronized void requireFirstUse(byte[] request) {
            if (nonces.size() >= MAX_RESUMPTIONS
                    || !nonces.add(ByteBuffer.wrap(LoginKey.nonceOf(request)))) {
                throw ApiException.unauthorized();
            }
        }
    }

    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, Resumable> logins = new LinkedHashMap<>();
    private @Nullable Path file;
    private Supplier<String> scope = () -> "";

    ResumableLogins(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Loads the logins that were saved in the same scope. A damaged file has none. */
    synchronized void keepIn(Path file, Supplier<String> scope) {
        this.file = file;
        this.scope = scope;
        if (Files.notExists(file)) {
            return;
        }
        try {
            var saved = Json.parse(FileLimit.SETTINGS.readBytes(file));
            if (Json.text(saved, "scope").equals(scope.get())) {
                saved.path("logins").forEachEntry((hash, login) -> logins.put(hash, decode(login)));
            } else {
                save();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Web UI logins cannot be resumed, because {} is unreadable", file, e);
        }
    }

    /** Returns the key of a valid token, which the first call creates. */
    synchronized LoginKey keyOf(String token, SessionUser sessionUser) {
        var login = find(token);
        if (login == null) {
            if (logins.size() >= MAX_ENTRIES) {
                logins.remove(logins.keySet().iterator().next());
            }
            login = new Resumable(sessionUser, LoginKey.generate(random), new HashSet<>());
            logins.put(ExpiringSecretStore.hash(token), login);
            save();
        }
        return login.key;
    }

    /** Returns the login of a token of this or an earlier process, or null if it has ended. */
    synchronized @Nullable Resumable find(String token) {
        logins.values().removeIf(login -> !login.sessionUser.expiry().isAfter(clock.instant()));
        return logins.get(ExpiringSecretStore.hash(token));
    }

    synchronized void revoke(String login) {
        if (logins.values().removeIf(each -> each.sessionUser.login().equals(login))) {
            save();
        }
    }

    synchronized void clear() {
        logins.clear();
        save();
    }

    private void save() {
        if (file == null) {
            return;
        }
        var saved = Json.object().put("scope", scope.get());
        var all = saved.putObject("logins");
        logins.forEach((hash, login) -> all.set(hash, encode(login)));
        try {
            DurableFiles.write(file, saved.toString());
        } catch (IOException e) {
            LOG.warn("Web UI logins will end with this process, because {} is unwritable", file, e);
            delete(file);
        }
    }

    /** An outdated file could bring a revoked login back. */
    private static void delete(Path file) {
        try {
            DurableFiles.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode encode(Resumable login) {
        var user = login.sessionUser.user();
        var json =
                Json.object()
                        .put("login", login.sessionUser.login())
                        .put("expiry", login.sessionUser.expiry().toString())
                        .put("key", login.key.base64())
                        .put("name", user.name())
                        .put("uid", user.uid());
        user.groups().forEach(json.putArray("groups")::add);
        var extra = json.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        return json;
    }

    private static Resumable decode(JsonNode json) {
        var extra = new HashMap<String, List<String>>();
        json.path("extra").forEachEntry((key, values) -> extra.put(key, Json.strings(values)));
        var groups = Json.strings(json.path("groups"));
        var user = new User(Json.text(json, "name"), Json.text(json, "uid"), groups, extra);
        var expiry = Instant.parse(Json.text(json, "expiry"));
        return new Resumable(
                new SessionUser(user, expiry, Json.text(json, "login")),
                new LoginKey(Json.text(json, "key")),
                new HashSet<>());
    }
}
