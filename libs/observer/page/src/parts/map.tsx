// A square for each child on a node, coloured by the reason why it runs there.

import { useEffect } from "preact/hooks";
import { PHONE, useMedia, useSize } from "@shared/hooks";
import type { KnownChild } from "../model";
import { FATES, fate, reason } from "../text";

interface Props {
    label: string;
    /** All children of the node, in a steady order. */
    children: KnownChild[];
    /** On all nodes, whose squares have to be of one size. */
    total: number;
    matches: (child: KnownChild) => boolean;
    /** Changes whenever the picture has to. */
    version: string;
    onPick: (child: KnownChild) => void;
}

export function ChildrenMap({ label, children, total, matches, version, onPick }: Props) {
    const { ref, width } = useSize<HTMLDivElement>();
    const dark = useMedia("(prefers-color-scheme: dark)");
    const phone = useMedia(PHONE);
    const step = stepFor(total) - (phone ? 2 : 0);
    const columns = Math.max(1, Math.floor(width / step));
    const height = Math.max(1, Math.ceil(children.length / columns)) * step;

    useEffect(() => {
        const canvas = ref.current!.querySelector("canvas")!;
        const scale = devicePixelRatio;
        canvas.width = width * scale;
        canvas.height = height * scale;
        const pen = canvas.getContext("2d")!;
        pen.scale(scale, scale);
        const style = getComputedStyle(canvas);
        const colours = Object.fromEntries(Object.keys(FATES).map((each) => [each, style.getPropertyValue(`--fate-${each}`)]));
        children.forEach((child, index) => {
            pen.fillStyle = colours[fate(child)]!;
            pen.globalAlpha = matches(child) ? 1 : 0.15;
            pen.fillRect((index % columns) * step, Math.floor(index / columns) * step, step - 1, step - 1);
        });
    }, [version, width, height, dark]);

    const at = (event: MouseEvent) => {
        const column = Math.min(columns - 1, Math.floor(event.offsetX / step));
        return children[Math.floor(event.offsetY / step) * columns + column];
    };
    return (
        <div ref={ref} class="map">
            <canvas
                role="img"
                aria-label={label}
                style={{ height: `${height}px`, width: `${width}px` }}
                onMouseMove={(event) => {
                    const child = at(event);
                    event.currentTarget.title = child ? `${child.id}: ${reason(child)}` : "";
                }}
                onClick={(event) => {
                    const child = at(event);
                    if (child) onPick(child);
                }}
            />
        </div>
    );
}

/** The width of a square with its gap: many children get small ones. */
function stepFor(count: number): number {
    if (count > 12_000) return 4;
    if (count > 4_000) return 5;
    return count > 800 ? 8 : 12;
}
