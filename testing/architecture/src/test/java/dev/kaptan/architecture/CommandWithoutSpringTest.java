package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The native executable contains whatever the command can reach (ADR 92). */
class CommandWithoutSpringTest {

    /** The agent's Spring Boot service and single sign-on, which the executable leaves out. */
    private static final List<String> ONLY_ON_A_JVM =
            List.of(
                    "dev.kaptan.cli.command.hidden.RunAgentServiceCommand",
                    "dev.kaptan.gateway.login.LoginServlet");

    /** The parts of Spring that work without an application context. */
    private static final Pattern PLAIN_SPRING =
            Pattern.compile(
                    "org\\.springframework\\.(core|util|security"
                            + "|boot\\.(context\\.properties|json|ssl))\\..*"
                            + "|.*\\.PortInUseException");

    @Test
    void theCommandReachesNoSpringContext() {
        var reached = reachableFrom(MainClasses.ALL.get("dev.kaptan.cli.Main"));

        assertThat(reached).containsKey("dev.kaptan.gateway.Gateway");
        assertThat(reached.entrySet())
                .as("Spring's classes, each with a class of ours that uses it")
                .filteredOn(each -> each.getKey().startsWith("org.springframework."))
                .filteredOn(each -> !PLAIN_SPRING.matcher(each.getKey()).matches())
                .isEmpty();
    }

    /** Maps each class to the first one that was found to use it. */
    private static Map<String, String> reachableFrom(JavaClass main) {
        var users = new HashMap<String, String>();
        var pending = new ArrayDeque<>(List.of(main));
        while (!pending.isEmpty()) {
            var user = pending.remove();
            for (var dependency : user.getDirectDependenciesFromSelf()) {
                var type = dependency.getTargetClass().getBaseComponentType();
                if (users.putIfAbsent(type.getName(), user.getName()) == null
                        && type.getName().startsWith("dev.kaptan.")
                        && !ONLY_ON_A_JVM.contains(type.getName())) {
                    pending.add(type);
                }
            }
        }
        return users;
    }
}
