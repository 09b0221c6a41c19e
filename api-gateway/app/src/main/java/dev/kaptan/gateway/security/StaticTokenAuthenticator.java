package dev.kaptan.gateway.security;

import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Authenticates tokens from upstream's static token file. Each CSV line is {@code
 * token,user,uid,"group1,group2"}, and the groups are optional.
 */
public final class StaticTokenAuthenticator implements TokenAuthenticator {

    private final Map<String, User> users = new HashMap<>();

    public static StaticTokenAuthenticator read(Path file) {
        try {
            return new StaticTokenAuthenticator(FileLimit.SETTINGS.readLines(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.token-file: cannot use '" + file + "': " + e.getMessage(), e);
        }
    }

    StaticTokenAuthenticator(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                add(fields(lines.get(i)), i + 1);
            }
        }
    }

    private void add(List<String> fields, int line) {
        if (fields.size() < 3 || fields.get(0).isEmpty() || fields.get(1).isEmpty()) {
            throw new IllegalArgumentException(
                    "line " + line + " is not of the form token,user,uid,\"group1,group2\"");
        }
        var groups = fields.size() > 3 ? fields.get(3) : "";
        users.put(fields.get(0), new User(fields.get(1), fields.get(2), split(groups), Map.of()));
    }

    private static List<String> split(String groups) {
        return Arrays.stream(groups.split(","))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .toList();
    }

    /** Splits a CSV line (RFC 4180) into fields and strips surrounding spaces. */
    private static List<String> fields(String line) {
        var fields = new ArrayList<String>();
        var field = new StringBuilder();
        boolean quoted = false;
        for (char c : line.toCharArray()) {
            if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                fields.add(field.toString().strip());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString().strip());
        return fields;
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        var user = users.get(token);
        return user == null ? null : new Identity(user, audiences);
    }
}
