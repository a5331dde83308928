package dev.pando.sql.internal.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Intercepts calls of JDBC's interfaces, which have up to 200 methods each.
public final class Proxies {

    @FunctionalInterface
    public interface Interceptor {
        @Nullable
        Object intercept(Call call) throws Throwable;
    }

    /// One call of a method of the target.
    public record Call(Object target, Method method, List<@Nullable Object> arguments) {

        String name() {
            return method.getName();
        }

        public Class<?> resultType() {
            return method.getReturnType();
        }

        /// Null if there is none.
        @Nullable
        Object firstArgument() {
            return arguments.isEmpty() ? null : arguments.getFirst();
        }

        public @Nullable Object proceed() throws Throwable {
            try {
                return method.invoke(target, arguments.toArray());
            } catch (InvocationTargetException e) {
                throw e.getCause() == null ? e : e.getCause();
            }
        }
    }

    private Proxies() {}

    /// The proxy equals only itself.
    @SuppressWarnings("ReferenceEquality")
    public static <T> T of(Class<T> type, Object target, Interceptor interceptor) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            var call = new Call(target, method, arguments == null ? new ArrayList<>() : Arrays.asList(arguments));
            return switch (call.name()) {
                case "equals" -> proxy == call.firstArgument();
                case "hashCode", "toString" -> call.proceed();
                default -> interceptor.intercept(call);
            };
        };
        return type.cast(Proxy.newProxyInstance(Proxies.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
