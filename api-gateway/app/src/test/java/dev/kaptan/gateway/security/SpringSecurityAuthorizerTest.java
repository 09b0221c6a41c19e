package dev.kaptan.gateway.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.spring.SpringSecurityAuthorizer;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/** Test clusters decide without Spring Security, and must give the same responses as a gateway. */
class SpringSecurityAuthorizerTest {

    private static final int AUTHORIZERS = 4;
    private static final int OUTCOMES = 4;

    @ParameterizedTest
    @CsvSource({
        "ann, dev, /api/v1/pods",
        "ann, ' ', /api/v1/pods",
        "ann, system:masters, /api/v1/pods",
        "ann, dev, /readyz",
        "system:anonymous, system:unauthenticated, /version",
        "system:node:a, system:nodes, /api/v1/pods",
        "system:serviceaccount:kube-system:a, dev, /api/v1/pods"
    })
    void everyCombinationOfOpinionsIsDecidedAsByTheEngine(String name, String group, String path) {
        var user = User.of(name, group);
        var request = RequestInfoFactory.parse("GET", path, QueryParameters.NONE);
        for (int combination = 0;
                combination < Math.powExact(OUTCOMES, AUTHORIZERS);
                combination++) {
            var calls = new ArrayList<Integer>();
            var all = authorizers(combination, calls);
            var added = all.subList(2, AUTHORIZERS);
            var expected =
                    AuthorizerFactory.NODE_RBAC
                            .create(all.get(0), all.get(1), added)
                            .authorize(user, request);
            var expectedCalls = List.copyOf(calls);
            calls.clear();

            var decision =
                    AuthorizerFactory.nodeRbac(SpringSecurityAuthorizer::new)
                            .create(all.get(0), all.get(1), added)
                            .authorize(user, request);

            assertThat(decision).as("combination %d", combination).isEqualTo(expected);
            assertThat(calls).as("combination %d", combination).isEqualTo(expectedCalls);
        }
    }

    private static List<Authorizer> authorizers(int combination, List<Integer> calls) {
        var all = new ArrayList<Authorizer>();
        for (int i = 0; i < AUTHORIZERS; i++) {
            int index = i;
            var decision =
                    switch (combination / Math.powExact(OUTCOMES, i) % OUTCOMES) {
                        case 0 -> new Decision.Allowed("allowed by " + i);
                        case 1 -> new Decision.Denied("denied by " + i);
                        case 2 -> new Decision.NoOpinion("unknown to " + i);
                        default -> Decision.NO_OPINION;
                    };
            all.add((_, _) -> {
                calls.add(index);
                return decision;
            });
        }
        return all;
    }
}
