// The frame around the views: navigation, the state of the cluster in one line, and dialogs.

import type { ComponentType } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Login } from "@shared/login";
import { back, type Route, useRoute } from "@shared/route";
import { useModel } from "./hooks";
import { ActionDialog } from "./parts/action";
import { Summary } from "./parts/summary";
import { ChildrenView } from "./views/children";
import { ClusterView } from "./views/cluster";
import { EntitiesView } from "./views/entities";
import { NamesView } from "./views/names";
import { ProcessesView } from "./views/processes";
import { TimelineView } from "./views/timeline";
import { VotersView } from "./views/voters";

const VIEWS: { name: string; title: string; view: ComponentType<Route> }[] = [
    { name: "", title: "Cluster", view: ClusterView },
    { name: "entities", title: "Entities", view: EntitiesView },
    { name: "children", title: "Children", view: ChildrenView },
    { name: "processes", title: "Processes", view: ProcessesView },
    { name: "names", title: "Names", view: NamesView },
    { name: "voters", title: "Voters", view: VotersView },
    { name: "timeline", title: "Timeline", view: TimelineView },
];

export function App() {
    const { session } = useModel();
    const route = useRoute();
    const main = useRef<HTMLElement>(null);
    const { name, title, view: View } = VIEWS.find((view) => view.name === route.view) ?? VIEWS[0]!;

    useEffect(() => {
        document.title = [title, session?.cluster, "Pando"].filter(Boolean).join(" · ");
    }, [title, session?.cluster]);
    useEffect(() => {
        // "/" goes to the search, as on many pages.
        const key = (event: KeyboardEvent) => {
            const typing = (event.target as HTMLElement).matches("input, select, textarea");
            const search = main.current!.querySelector<HTMLInputElement>("input[type=search]");
            if (event.key !== "/" || typing || !search) return;
            event.preventDefault();
            search.focus();
        };
        addEventListener("keydown", key);
        return () => removeEventListener("keydown", key);
    }, []);

    return (
        <>
            <header class="top">
                <a class="brand" href="#/">
                    <img src="icon.svg" alt="" width="24" height="24" />
                    {session?.cluster || "Pando"}
                </a>
                <nav aria-label="Views">
                    {VIEWS.filter((each) => each.name !== "entities" || session?.entities).map((each) => (
                        <a key={each.name} href={back(each.name)} aria-current={each.name === name ? "page" : undefined}>
                            {each.title}
                        </a>
                    ))}
                </nav>
                {session && (
                    <p class="who quiet">
                        {session.user}, {session.role === "operate" ? "may act" : "reads only"}
                    </p>
                )}
            </header>
            <main ref={main} class={`view-${name || "cluster"}`}>
                <h1 class="unseen">{title}</h1>
                <Summary />
                <View key={name} {...route} />
            </main>
            <ActionDialog />
            <Login closed="This console is not open to all." giver="The cluster's operator" verb="Open the console" />
        </>
    );
}
