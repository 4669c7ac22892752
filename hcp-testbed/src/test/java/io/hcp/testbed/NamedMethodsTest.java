package io.hcp.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Flow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Remedies and other messages name only methods that users can call in the way that is shown. */
class NamedMethodsTest {
    /** A method call in a message, with an optional type and the start of its first argument. */
    private static final Pattern CALL = Pattern.compile("(?<![\\w.$/'\\\\-])(?:([A-Za-z]\\w*)\\.)?([a-z]\\w*)\\((\"?)");

    /** Other languages: SQL, the Common Expression Language, regular expressions. */
    private static final Pattern CODE = Pattern.compile(
            "\\b(self|oldSelf|SELECT|UPDATE|GRANT|TRIGGER|sni)\\b|\\\\|\\(\\?|\\|\\(|(quantity|duration|int|has|orValue)\\(|\\(\\[");

    private static boolean isPublic(String name) {
        boolean extendsOptionalLibrary = name.startsWith("io.hcp.jackson.") || name.startsWith("io.hcp.quarkus.");
        return !extendsOptionalLibrary
                && !name.contains(".internal.")
                && !name.contains("Immutable")
                && !name.endsWith("-info");
    }

    private static List<Method> methods(Map<String, List<String>> texts) throws ClassNotFoundException {
        List<Method> methods = new ArrayList<>(List.of(Flow.Subscription.class.getMethods()));
        for (String name : texts.keySet()) {
            if (isPublic(name)) {
                Class<?> type = Class.forName(name, false, NamedMethodsTest.class.getClassLoader());
                if (Modifier.isPublic(type.getModifiers())) {
                    methods.addAll(List.of(type.getMethods()));
                }
            }
        }
        return methods;
    }

    private static boolean matches(Method method, Matcher call) {
        String type = call.group(1);
        boolean isOfType = type == null
                || Character.isLowerCase(type.charAt(0)) // the parameter of a lambda expression
                || method.getDeclaringClass().getSimpleName().equals(type);
        Class<?>[] parameters = method.getParameterTypes();
        boolean takesText = parameters.length > 0 && parameters[0].equals(String.class);
        return method.getName().equals(call.group(2))
                && isOfType
                && (call.group(3).isEmpty() || takesText);
    }

    @Test
    void messages_nameMethodsThatExist() throws ClassNotFoundException {
        Map<String, List<String>> texts = CompiledTexts.read();
        List<Method> methods = methods(texts);
        List<String> missing = new ArrayList<>();
        int found = 0;
        for (Map.Entry<String, List<String>> type : texts.entrySet()) {
            for (String text : type.getValue()) {
                if (!text.contains(" ") || CODE.matcher(text).find()) {
                    continue;
                }
                for (Matcher call = CALL.matcher(text); call.find(); ) {
                    found++;
                    if (methods.stream().noneMatch(method -> matches(method, call))) {
                        missing.add(type.getKey() + ": " + text);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
        assertThat(found).isGreaterThan(20);
    }
}
