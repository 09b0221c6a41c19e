package dev.kaptan.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;

import org.junit.jupiter.api.Test;

class PluginsTest {

    private static final class WidgetController implements ControllerPlugin {
        @Override
        public ControlLoop create(ControllerContext context) {
            throw new AssertionError();
        }
    }

    @Test
    void selectsByTypeInOrderAndNamesLambdas() {
        Authorizer first = (user, request) -> Authorizer.Decision.NO_OPINION;
        Authorizer second = (user, request) -> Authorizer.Decision.NO_OPINION;
        TokenAuthenticator other = (token, audiences) -> null;
        assertThat(Plugins.of(first, other, second, first).ofType(Authorizer.class))
                .containsExactly(first, second);
    }

    @Test
    void rejectsTwoPluginsOfOneName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Plugins.of(new WidgetController(), new WidgetController()))
                .withMessageStartingWith("two plugins are named widget-controller (");
    }
}
