package dev.pando.spring.internal.node;

import dev.pando.Pando;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.NodeName;
import dev.pando.core.Supervisable;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.spring.internal.DatabaseChoice;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/// Supervises the beans in the test slice of an application without a database, as the application itself does.
///
/// A test may start its beans itself, or lack what they need, and must keep working. Such a test injects no
/// [Cluster] or [Topics] of the starter, because unsupervised beans hide both. So supervision begins only if a
/// bean requires one of them. A condition cannot decide that, because mocks replace beans after all conditions.
public record SliceSupervision(ApplicationContext context) implements BeanFactoryPostProcessor {

    private static final Logger log = LoggerFactory.getLogger(Pando.class);

    static boolean isSlice(BeanFactory beans) {
        return beans.containsBean("dev.pando.spring.test.InMemoryPandoAutoConfiguration");
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        Environment environment = context.getEnvironment();
        List<String> unsupervised = Stream.of(beans.getBeanNamesForType(Supervisable.class, false, false))
                .filter(name -> !beans.isTypeMatch(name, Cluster.class) && !beans.isTypeMatch(name, Topics.class))
                .toList();
        if (unsupervised.isEmpty()
                || environment.containsProperty(PandoNodeAutoConfiguration.SUPERVISE)
                || !new DatabaseChoice(beans, environment, context).isConfiguredWithoutDatabase()) {
            return;
        }
        if (requiresMissingPart(beans)) {
            define(beans, PandoNodeAutoConfiguration.Parts.class);
            define(beans, PandoNodeAutoConfiguration.Supervision.class);
        } else if (!unsupervised.stream().allMatch(beans::containsSingleton)) {
            log.warn(
                    "this test does not start the beans {}. Set pando.supervise-beans=true to start"
                            + " them, or false to keep it so",
                    unsupervised);
        }
    }

    /// Mocks are singletons already, so Spring injects nothing into them.
    private static boolean requiresMissingPart(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanDefinitionNames())
                .filter(name -> !beans.containsSingleton(name))
                .flatMap(name -> creator(beans, name).stream())
                .flatMap(creator -> Stream.of(creator.getParameters()))
                .filter(parameter -> parameter.getType() == Cluster.class || parameter.getType() == Topics.class)
                .filter(parameter ->
                        new DependencyDescriptor(MethodParameter.forParameter(parameter), true).isRequired())
                .anyMatch(parameter -> isMissing(beans, parameter.getType()));
    }

    /// The factory method or the only constructor of a bean that Spring creates at the start.
    private static Optional<Executable> creator(ConfigurableListableBeanFactory beans, String name) {
        if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
                || definition.isAbstract()
                || definition.isLazyInit()
                || !definition.isSingleton()
                || definition.getInstanceSupplier() != null) {
            return Optional.empty();
        }
        // This also resolves the factory method.
        Class<?> type = beans.getType(name, false);
        if (type == null || definition.getFactoryMethodName() != null) {
            return Optional.ofNullable(definition.getResolvedFactoryMethod());
        }
        Executable[] constructors = ClassUtils.getUserClass(type).getDeclaredConstructors();
        return constructors.length == 1 ? Optional.of(constructors[0]) : Optional.empty();
    }

    private static boolean isMissing(ConfigurableListableBeanFactory beans, Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length == 0;
    }

    /// Defines the missing beans of a configuration whose condition has not matched.
    private static void define(ConfigurableListableBeanFactory beans, Class<?> configuration) {
        var registry = (BeanDefinitionRegistry) beans;
        registry.registerBeanDefinition(configuration.getName(), new RootBeanDefinition(configuration));
        for (Method method : configuration.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Bean.class) && isMissing(beans, method.getReturnType())) {
                var definition = new RootBeanDefinition();
                definition.setFactoryBeanName(configuration.getName());
                definition.setUniqueFactoryMethodName(method.getName());
                definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
                registry.registerBeanDefinition(method.getName(), definition);
            }
        }
    }

    /// Without this warning, the test would only see its calls time out.
    static void warnOfQuorums(BeanTree tree) {
        NodeName node = tree.cluster().node().name();
        tree.children().forEach((name, bean) -> {
            if (bean instanceof DistributedSupervisor supervisor
                    && supervisor
                            .quorum()
                            .filter(quorum -> !quorum.voters().stream().allMatch(node::equals))
                            .isPresent()) {
                log.warn(
                        "the supervisor '{}' starts no workers, because the only node of this test is no"
                                + " majority. Make {} its only voter, or use Placement.consistentHash() in the test",
                        name,
                        node);
            }
        });
    }
}
