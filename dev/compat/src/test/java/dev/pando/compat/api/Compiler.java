package dev.pando.compat.api;

import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// The JDK's compiler, as the author of a program runs it.
public final class Compiler {

    private Compiler() {}

    /// A source file that exists only here.
    public static JavaFileObject source(String type, String text) {
        return new SimpleJavaFileObject(URI.create("string:///" + type + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public String getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    /// Compiles without annotation processors, and without a word about warnings.
    ///
    /// @param classes the folder that gets the class files
    /// @throws IllegalArgumentException with the compiler's messages, if there are errors
    public static void compile(Path classes, String classPath, Iterable<? extends JavaFileObject> sources) {
        StringWriter messages = new StringWriter();
        List<String> options =
                List.of("-d", classes.toString(), "--class-path", classPath, "-proc:none", "-Xlint:none", "-nowarn");
        boolean compiled = ToolProvider.getSystemJavaCompiler()
                .getTask(messages, null, null, options, null, sources)
                .call();
        if (!compiled) {
            throw new IllegalArgumentException(messages.toString());
        }
    }
}
