package dev.kaptan.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;

import org.jspecify.annotations.Nullable;

import javax.management.ObjectName;

/**
 * Keeps Ratis from registering management beans, for which it has no option. No JMX client can
 * connect to the executable.
 */
@TargetClass(className = "org.apache.ratis.util.JmxRegister")
final class RatisWithoutJmx {

    private RatisWithoutJmx() {}

    @Substitute
    static @Nullable ObjectName tryRegister(String name, Object bean) {
        return null;
    }
}
