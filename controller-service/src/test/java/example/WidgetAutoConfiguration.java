package example;

import dev.kaptan.controller.AddedControllersTest.Broken;
import dev.kaptan.controller.AddedControllersTest.WidgetController;
import dev.kaptan.plugin.controller.ControllerPlugin;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/** A user's auto-configuration, which is outside Kaptan's packages. */
@AutoConfiguration
public class WidgetAutoConfiguration {
    @Bean
    ControllerPlugin broken() {
        return new Broken("broken");
    }

    @Bean
    ControllerPlugin off() {
        return new Broken("off");
    }

    @Bean
    ControllerPlugin widgets() {
        return new WidgetController();
    }
}
