// Bundles the page into the resources of the module: node build.js [--watch] [FOLDER]
import { copyFile, mkdir, readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { build, context } from "esbuild";

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const watch = process.argv.includes("--watch");
const folder = process.argv.slice(2).find((each) => !each.startsWith("--")) ?? here("../src/main/resources/dev/pando/observer/console");

/** The licences of what is bundled have to come with it. */
async function licences(...names) {
    const texts = names.map(async (name) => {
        const { version } = JSON.parse(await readFile(here(`node_modules/${name}/package.json`), "utf8"));
        return `${name} ${version}\n\n${await readFile(here(`node_modules/${name}/LICENSE`), "utf8")}`;
    });
    return `/*\nThis file has code of these libraries.\n\n${(await Promise.all(texts)).join("\n")}*/`;
}

const options = {
    absWorkingDir: here("."),
    entryPoints: [
        { in: "src/main.tsx", out: "app" },
        { in: "src/app.css", out: "app" },
    ],
    outdir: folder,
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: true,
    // Short lines keep the differences between two bundles readable.
    lineLimit: 160,
    charset: "utf8",
    legalComments: "none",
    footer: { js: await licences("preact", "uplot"), css: await licences("uplot") },
    logLevel: "info",
};

await mkdir(folder, { recursive: true });
await Promise.all(["index.html", "icon.svg"].map((name) => copyFile(here(`src/${name}`), `${folder}/${name}`)));
if (watch) await (await context(options)).watch();
else await build(options);
