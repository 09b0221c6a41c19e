package dev.kaptan.gateway.authorization;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An <a href="https://kubernetes.io/docs/reference/access-authn-authz/abac/">ABAC</a> authorizer.
 * Its file has one JSON policy per line, and any of them can allow a request.
 */
record AbacAuthorizer(List<AbacRule> rules) implements Authorizer {

    AbacAuthorizer {
        rules = List.copyOf(rules);
    }

    /**
     * Reads a policy file.
     *
     * @throws IllegalArgumentException naming the file and the invalid line
     */
    static AbacAuthorizer read(Path file) {
        var rules = new ArrayList<AbacRule>();
        int number = 0;
        for (String line : lines(file)) {
            number++;
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            try {
                byte[] json = line.getBytes(StandardCharsets.UTF_8);
                rules.add(AbacRule.of(Json.parseObject(json)));
            } catch (IllegalArgumentException | MalformedBodyException e) {
                throw new IllegalArgumentException(
                        "%s, line %d: %s".formatted(file, number, e.getMessage()), e);
            }
        }
        return new AbacAuthorizer(rules);
    }

    private static List<String> lines(Path file) {
        try {
            return FileLimit.SETTINGS.readLines(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Decision authorize(User user, RequestInfo request) {
        return rules.stream().anyMatch(rule -> rule.allows(user, request))
                ? new Decision.Allowed("")
                : new Decision.NoOpinion("No policy matched.");
    }
}
